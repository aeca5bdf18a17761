/** Starts a service in simulations, and completes its draft until it runs, or until nothing more can be learned. */
import fs from 'node:fs';
import path from 'node:path';
import { isFile } from '../repository/packages.ts';
import { commandsIn } from '../repository/scripts.ts';
import { readTemplate } from './templates.ts';
import type { Consent, ProjectCommand } from './consent.ts';
import { amend, differs, withSamples, type Draft } from './draft.ts';
import { variablesOf, type Schema } from './find-schema.ts';
import { hasSqliteClient, importsNodeSqlite, mainDatabaseOf } from './find-servers.ts';
import type { DatabaseKind } from './server-kinds.ts';
import { CREATE_TABLES, preloadsOf, scenarioText, stubFiles, type Workload } from './service-scenario.ts';
import { isBuild, nodeArgumentsOf } from './start-command.ts';
import { lacksModule, tryFile, type DryRun } from './dry-run.ts';

export interface Attempt {
  readonly draft: Draft;
  readonly dryRun: DryRun;
  /** The errors of the schemas that could not be created. */
  readonly schemaErrors?: readonly string[];
}

/** Without a database server, the schemas are for SQLite. */
type FindSchemas = (database?: DatabaseKind) => readonly Schema[];

/** A service may name only one missing variable at each start. */
const MAX_DRY_RUNS = 20;
const OBSERVER = 'observer.cjs';
/** In the copy of the service's package. Outside of its own package, a process sees only folders of this name. */
const PRELOADS = '.barksim-dry-run/node_modules';
const PURPOSE = 'set up the database from a temporary copy of your project';
/** Node.js loads each path only once. */
let dryRunCount = 0;

/** Returns the first of the drafts that boots, or else how far the first one gets, or its build if it lacks a module. */
export async function tryService(
  drafts: readonly Draft[],
  findSchemas: FindSchemas,
  consent: Consent,
  tell: (text: string) => void,
): Promise<Attempt> {
  const attempts: Attempt[] = [];
  for (const draft of drafts) {
    tell(`Starting ${path.relative('', path.join(draft.service.directory, draft.start.file))} in a simulation.`);
    // A migration needs the variables and the login that these dry runs find.
    const bare = await complete(draft);
    const attempt = await avoidStubs(await addSchema(bare, withSchemas(bare, findSchemas), consent));
    if (attempt.dryRun.hasBooted) return attempt;
    attempts.push(attempt);
  }
  const built = attempts.find(({ draft }) => isBuild(draft.start));
  return built !== undefined && lacksModule(attempts[0]!.dryRun) ? built : attempts[0]!;
}

/** A service that does not start with the empty reply of a stub may not call that host in its mode for tests. */
async function avoidStubs(attempt: Attempt): Promise<Attempt> {
  const { draft, dryRun } = attempt;
  if (dryRun.hasBooted || draft.stubs.length === 0) return attempt;
  const forTests = await complete({ ...draft, stubs: [], env: { ...draft.env, NODE_ENV: 'test' } });
  return forTests.dryRun.hasBooted ? { ...attempt, ...forTests } : attempt;
}

/** Returns undefined for a service that prefers SQLite. */
export function usedDatabaseOf({ servers, service }: Draft): DatabaseKind | undefined {
  const main = mainDatabaseOf(servers);
  return main?.isCalled === true || !hasSqliteClient(service) ? main?.kind : undefined;
}

/** Returns a draft for each schema that suits the database of the service. */
function withSchemas({ draft, dryRun }: Attempt, findSchemas: FindSchemas): Draft[] {
  const database = usedDatabaseOf(draft);
  if (database !== undefined)
    return findSchemas(database).map((schema) => ({ ...draft, schema, allowed: schema.commands }));
  const usesSqlite = hasSqliteClient(draft.service) || importsNodeSqlite(draft.service);
  if (!usesSqlite || dryRun.tables.includes('sqlite') || lacksModule(dryRun)) return [];
  return findSchemas().flatMap(({ commands }) => {
    const sqliteCommands = commands?.map((command) => soleProgramOf(draft, command));
    return sqliteCommands?.every((each) => each !== undefined) ? [{ ...draft, sqliteCommands, allowed: commands }] : [];
  });
}

/** A simulation has no shell. Returns the arguments of Node.js if a command does nothing but run one program. */
function soleProgramOf({ service, start }: Draft, { line, directory, scripts }: ProjectCommand): string[] | undefined {
  const [command, ...others] = commandsIn(service, line);
  const isPlain = scripts.every(([name, text]) => /^[\w@:=.,/ -]+$/.test(text) && !/^(?:pre|post(?!gres))/.test(name));
  const isSole = command !== undefined && others.length === 0 && Object.keys(command.env).length === 0;
  return directory === service.directory && isPlain && isSole ? nodeArgumentsOf(service, command, start) : undefined;
}

/** Only this function gives a schema to a draft, so a scenario has no command that the user has not allowed. */
async function addSchema(bare: Attempt, drafts: readonly Draft[], consent: Consent): Promise<Attempt> {
  const schemaErrors: string[] = [];
  for (const draft of drafts) {
    if (!(await consent.allows(draft.allowed ?? [], PURPOSE))) continue;
    if (bare.dryRun.report === undefined) return { ...bare, draft };
    const attempt = await trySchema(draft);
    if (attempt.dryRun.hasBooted) return { ...attempt, schemaErrors };
    const error = schemaErrorOf(attempt, bare.dryRun);
    // A service that creates its tables at its start may fail if they exist.
    if (error === undefined) return bare.dryRun.hasBooted ? bare : { ...attempt, schemaErrors };
    // Several commands may run the same tool.
    if (!schemaErrors.some((each) => each.endsWith(error.split('\n').at(-1)!))) schemaErrors.push(error);
  }
  return { ...bare, schemaErrors };
}

/** Returns undefined if the schema has been created. `bare` is the dry run without it. */
function schemaErrorOf({ draft, dryRun: { report, output } }: Attempt, bare: DryRun): string | undefined {
  if (report === undefined) return output.at(-1);
  if (draft.sqliteCommands === undefined) return undefined;
  const own = output.filter((line) => !line.includes(CREATE_TABLES) && !bare.output.includes(line));
  return [`The service does not start after ${describeSchema(draft)}.`, ...own.slice(-3)].join('\n| ');
}

/** Returns the command or the files that create the tables, if there are any. */
export function describeSchema({ schema, sqliteCommands }: Draft): string | undefined {
  const command = schema.migrate?.command ?? sqliteCommands?.map((words) => words.join(' ')).join(' && ');
  return command === undefined ? schema.sql?.join(', ') : `\`${command}\``;
}

/** Repeats a failed migration with the variables that only it reads, such as the password of the first user. */
async function trySchema(draft: Draft): Promise<Attempt> {
  const attempt = await complete(draft);
  const { schema, env, base } = draft;
  if (attempt.dryRun.report !== undefined || schema.migrate === undefined) return attempt;
  const missing = variablesOf(schema.migrate, base).filter((name) => !env[name]);
  return missing.length === 0 ? attempt : complete(withSamples(draft, missing));
}

/** Repeats a dry run while it shows something that the draft lacks. Without a workload, it requests the routes. */
export async function complete(first: Draft, workload?: Workload): Promise<Attempt> {
  let draft = first;
  let booted: Attempt | undefined;
  for (let count = 1; ; count += 1) {
    const dryRun = await observe(draft, workload);
    // A made-up value has done harm.
    if (booted !== undefined && !dryRun.hasBooted) return booted;
    if (dryRun.report === undefined) return { draft, dryRun };
    const amended = amend(draft, dryRun);
    if (!differs(draft, amended)) return { draft: amended, dryRun };
    if (count === MAX_DRY_RUNS) return { draft, dryRun };
    if (dryRun.hasBooted) booted = { draft, dryRun };
    draft = amended;
  }
}

/** Writes the files of the dry run to the copy. The service runs from the project, which a simulation cannot change. */
function observe(draft: Draft, workload: Workload | undefined): Promise<DryRun> {
  const { copy, loader, service } = draft;
  const base = copy.pathOf(draft.base);
  const placeOf = (file: string): string => path.join(copy.pathOf(service.directory), PRELOADS, file);
  copy.add(placeOf(OBSERVER), readTemplate(OBSERVER));
  for (const [file, text] of preloadsOf(draft)) {
    const edited = path.join(service.directory, file);
    copy.add(placeOf(file), isFile(edited) ? fs.readFileSync(edited, 'utf8') : text);
  }
  const start = { ...draft.start, nodeOptions: ['--require', placeOf(OBSERVER), ...draft.start.nodeOptions] };
  const moved = { ...draft, base, start };
  for (const [file, text] of Object.entries(stubFiles(moved))) copy.add(file, text);
  dryRunCount += 1;
  const file = path.join(base, `.barksim-dry-run-${dryRunCount}.sim.mjs`);
  copy.add(file, scenarioText(moved, { workload, placeOf }));
  return tryFile(loader, base, file);
}
