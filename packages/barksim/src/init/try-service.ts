/** Starts a service in simulations, and completes its draft until it runs, or until nothing more can be learned. */
import path from 'node:path';
import { commandsIn } from '../repository/scripts.ts';
import { readTemplate } from '../templates.ts';
import { amend, differs, withSamples, type Draft } from './draft.ts';
import { variablesOf, type Schema } from './find-schema.ts';
import { hasSqliteClient, mainDatabaseOf } from './find-servers.ts';
import { TRIAL_PREFIX } from './project-files.ts';
import type { DatabaseKind } from './server-kinds.ts';
import { CREATE_TABLES, scenarioText, supportFiles, type Workload } from './service-scenario.ts';
import { importPathOf, isBuild, nodeArgumentsOf } from './start-command.ts';
import { lacksModule, tryText, type Trial } from './trial.ts';

export interface Attempt {
  readonly draft: Draft;
  readonly trial: Trial;
  /** The errors of the schemas that could not be created. */
  readonly schemaErrors?: readonly string[];
}

/** Without a database server, the schemas are for SQLite. */
type FindSchemas = (database?: DatabaseKind) => readonly Schema[];

/** A service may name only one missing variable at each start. */
const MAX_TRIALS = 20;
const OBSERVER = `${TRIAL_PREFIX}observer.cjs`;

/** Returns the first of the drafts that boots, or else how far the first one gets, or its build if it lacks a module. */
export async function tryService(
  drafts: readonly Draft[],
  findSchemas: FindSchemas,
  tell: (text: string) => void,
): Promise<Attempt> {
  const attempts: Attempt[] = [];
  for (const draft of drafts) {
    tell(`Starting ${path.relative('', path.join(draft.service.directory, draft.start.file))} in a simulation.`);
    // A migration needs the variables and the login that these trials find.
    const bare = await complete(draft);
    const attempt = await avoidStubs(await addSchema(bare, withSchemas(bare, findSchemas)));
    if (attempt.trial.hasBooted) return attempt;
    attempts.push(attempt);
  }
  const built = attempts.find(({ draft }) => isBuild(draft.start));
  return built !== undefined && lacksModule(attempts[0]!.trial) ? built : attempts[0]!;
}

/** A service that does not start with the empty reply of a stub may not call that host in its mode for tests. */
async function avoidStubs(attempt: Attempt): Promise<Attempt> {
  const { draft, trial } = attempt;
  if (trial.hasBooted || draft.stubs.length === 0) return attempt;
  const forTests = await complete({ ...draft, stubs: [], env: { ...draft.env, NODE_ENV: 'test' } });
  return forTests.trial.hasBooted ? { ...attempt, ...forTests } : attempt;
}

/** Returns undefined for a service that prefers SQLite, whose migration would change the user's own database file. */
export function usedDatabaseOf({ servers, service }: Draft): DatabaseKind | undefined {
  const main = mainDatabaseOf(servers);
  return main?.isCalled === true || !hasSqliteClient(service) ? main?.kind : undefined;
}

/** Returns a draft for each schema that suits the database of the service. */
function withSchemas({ draft, trial }: Attempt, findSchemas: FindSchemas): Draft[] {
  const database = usedDatabaseOf(draft);
  if (database !== undefined) return findSchemas(database).map((schema) => ({ ...draft, schema }));
  const { service } = draft;
  const lines =
    hasSqliteClient(service) && !trial.tables.includes('sqlite') && !lacksModule(trial)
      ? findSchemas().flatMap(({ migrate }) => migrate?.command ?? [])
      : [];
  return lines.flatMap((line) => {
    const sqliteCommands = commandsIn(service, line).map((command) => nodeArgumentsOf(service, command, draft.start));
    return sqliteCommands.every((each) => each !== undefined) ? [{ ...draft, sqliteCommands }] : [];
  });
}

async function addSchema(bare: Attempt, drafts: readonly Draft[]): Promise<Attempt> {
  if (bare.trial.report === undefined) return { ...bare, draft: drafts[0] ?? bare.draft };
  const schemaErrors: string[] = [];
  for (const draft of drafts) {
    const attempt = await trySchema(draft);
    if (attempt.trial.hasBooted) return { ...attempt, schemaErrors };
    const error = schemaErrorOf(attempt, bare.trial);
    // A service that creates its tables at its start may fail if they exist.
    if (error === undefined) return bare.trial.hasBooted ? bare : { ...attempt, schemaErrors };
    // Several commands may run the same tool.
    if (!schemaErrors.some((each) => each.endsWith(error.split('\n').at(-1)!))) schemaErrors.push(error);
  }
  return { ...bare, schemaErrors };
}

/** Returns undefined if the schema has been created. `bare` is the trial without it. */
function schemaErrorOf({ draft, trial: { report, output } }: Attempt, bare: Trial): string | undefined {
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
  if (attempt.trial.report !== undefined || schema.migrate === undefined) return attempt;
  const missing = variablesOf(schema.migrate, base).filter((name) => !env[name]);
  return missing.length === 0 ? attempt : complete(withSamples(draft, missing));
}

/** Repeats a trial while it shows something that the draft lacks. Without a workload, the trial requests the routes. */
export async function complete(first: Draft, workload?: Workload): Promise<Attempt> {
  let draft = first;
  let booted: Attempt | undefined;
  for (let count = 1; ; count += 1) {
    const trial = await observe(draft, workload);
    // A made-up value has done harm.
    if (booted !== undefined && !trial.hasBooted) return booted;
    if (trial.report === undefined) return { draft, trial };
    const amended = amend(draft, trial);
    if (!differs(draft, amended)) return { draft: amended, trial };
    if (count === MAX_TRIALS) return { draft, trial };
    if (trial.hasBooted) booted = { draft, trial };
    draft = amended;
  }
}

function observe(draft: Draft, workload: Workload | undefined): Promise<Trial> {
  const observer = importPathOf(draft.service, draft.start, OBSERVER);
  const start = { ...draft.start, nodeOptions: ['--require', observer, ...draft.start.nodeOptions] };
  const files = {
    ...supportFiles(draft),
    [path.join(draft.service.directory, OBSERVER)]: readTemplate('observer.cjs'),
  };
  return tryText(draft.base, scenarioText({ ...draft, start }, workload), files);
}
