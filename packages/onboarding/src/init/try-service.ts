/** Starts a service in simulations, and completes its draft until it runs, or until nothing more can be learned. */
import fs from 'node:fs';
import path from 'node:path';
import { isFile } from '../repository/packages.ts';
import { readTemplate } from './templates.ts';
import type { Consent } from './consent.ts';
import { amend, differs, schemaOf, withNamedVariables, withSamples, type Draft } from './draft.ts';
import { findBuilds } from './find-build.ts';
import { variablesOf, type Schema } from './find-schema.ts';
import { hasSqliteClient, importsNodeSqlite, mainDatabaseOf } from './find-servers.ts';
import type { DatabaseKind } from './server-kinds.ts';
import { programFilesOf, scenarioText, stubFiles, type Workload } from './service-scenario.ts';
import { isBuild } from './start-command.ts';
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
const MAX_BUILDS = 5;
const OBSERVER = 'observer.cjs';
/** In the copy of the service's package. Outside of its own package, a process sees only folders of this name. */
const PRELOADS = '.barksim-dry-run/node_modules';
const FOR_SCHEMA = 'set up the database from a temporary copy of your project';
const FOR_BUILD = 'build the service in a temporary copy of your project';
/** Node.js loads each path only once. */
let dryRunCount = 0;

/**
 * Returns the first of the drafts that boots, or else how far the first one gets, or its build if it lacks a module. Returns
 * undefined if the user allows no build.
 */
export async function tryService(
  drafts: readonly Draft[],
  findSchemas: FindSchemas,
  consent: Consent,
  tell: (text: string) => void,
): Promise<Attempt | undefined> {
  const attempts: Attempt[] = [];
  for (const draft of drafts) {
    const { file, framework } = draft.start;
    const name =
      file === framework?.server[0] ? framework.name : path.relative('', path.join(draft.service.directory, file));
    tell(`Starting ${name} in a simulation.`);
    // A migration needs the variables and the login that these dry runs find.
    const bare = await addBuild(draft, consent);
    if (bare === undefined) continue;
    const attempt = await avoidStubs(await addSchema(bare, withSchemas(bare, findSchemas), consent));
    if (attempt.dryRun.hasBooted) return attempt;
    attempts.push(attempt);
  }
  const built = attempts.find(({ draft }) => isBuild(draft.start));
  return built !== undefined && lacksModule(attempts[0]!.dryRun) ? built : attempts[0];
}

/** Returns the attempt of the first build that succeeds, or else of the first one. */
async function addBuild(draft: Draft, consent: Consent): Promise<Attempt | undefined> {
  const { service, start, prisma } = draft;
  let failed: Attempt | undefined;
  for (const build of findBuilds(service, start.framework, prisma)) {
    if (!(await consent.allows(build.commands, FOR_BUILD))) break;
    const attempt = await complete({ ...(failed?.draft ?? draft), build });
    if (attempt.dryRun.report !== undefined) return attempt;
    failed ??= attempt;
  }
  if (start.framework !== undefined) return failed;
  // The user may have generated the client of Prisma.
  const unbuilt = await complete(draft);
  return unbuilt.dryRun.hasBooted ? unbuilt : (failed ?? unbuilt);
}

/** A service that does not start with the empty reply of a stub may not call that host in its mode for tests. */
async function avoidStubs(attempt: Attempt): Promise<Attempt> {
  const { draft, dryRun } = attempt;
  if (dryRun.hasBooted || draft.stubs.length === 0 || draft.givenEnv['NODE_ENV']) return attempt;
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
  if (database !== undefined) return findSchemas(database).map((schema) => ({ ...draft, schema }));
  const usesSqlite = hasSqliteClient(draft.service) || importsNodeSqlite(draft.service);
  if (!usesSqlite || dryRun.tables.includes('sqlite') || lacksModule(dryRun)) return [];
  const moved = withSqliteInProject(draft);
  const file = findSqliteFile(moved);
  return findSchemas()
    .filter(({ sql, migrate }) => file !== undefined || (sql ?? migrate?.sql) === undefined)
    .map((schema) => ({ ...moved, sqlite: { ...schema, file, base: draft.base } }));
}

/** The settings of a container name a volume, such as `/data`. A migration can write only to its copy of the project. */
function withSqliteInProject(draft: Draft): Draft {
  const address = findSqliteAddress(draft);
  const entries = Object.entries(draft.env).map(([name, value]) => [
    name,
    value === address ? value.replace(/^(file:)?\/(?:[\w.-]*\/)*/, '$1./') : value,
  ]);
  return { ...draft, env: Object.fromEntries(entries) };
}

function findSqliteAddress({ env, prisma }: Draft): string | undefined {
  return [prisma?.url, env[prisma?.variable ?? ''], ...Object.values(env)].find((value = '') =>
    /^file:|^[\w./-]+\.(?:db|sqlite3?)$/.test(value),
  );
}

/** Returns the absolute path that the settings give. The native engine of Prisma takes it relative to the schema. */
function findSqliteFile(draft: Draft): string | undefined {
  const [{ prisma, service }, address] = [draft, findSqliteAddress(draft)];
  const folder = prisma?.hasNativeEngine ? path.join(prisma.owner.directory, prisma.schema, '..') : service.directory;
  return address && path.resolve(folder, address.replaceAll(/^file:|\?.*/g, ''));
}

/** Only this function gives a schema to a draft, so a scenario has no command that the user has not allowed. */
async function addSchema(bare: Attempt, drafts: readonly Draft[], consent: Consent): Promise<Attempt> {
  const schemaErrors: string[] = [];
  for (const draft of drafts) {
    if (!(await consent.allows(schemaOf(draft).commands ?? [], FOR_SCHEMA))) continue;
    if (bare.dryRun.report === undefined) return { ...bare, draft };
    const attempt = await trySchema(draft);
    if (attempt.dryRun.hasBooted) return { ...attempt, schemaErrors };
    const error = attempt.dryRun.report === undefined ? attempt.dryRun.output.at(-1) : undefined;
    // A service that creates its tables at its start may fail if they exist.
    if (error === undefined) return bare.dryRun.hasBooted ? bare : { ...attempt, schemaErrors };
    // Several commands may run the same tool.
    if (!schemaErrors.some((each) => each.endsWith(error.split('\n').at(-1)!))) schemaErrors.push(error);
  }
  return { ...bare, schemaErrors };
}

/** Returns the files and the command that create the tables, if there are any. */
export function describeSchema(draft: Draft): string | undefined {
  const { migrate, sql, commands } = schemaOf(draft);
  if (migrate === undefined) return sql?.join(', ');
  if (migrate.sql === undefined) return `\`${migrate.command}\``;
  return `${migrate.sql}, and their rows from \`${commands!.at(-1)!.line}\``;
}

/** Repeats a failed migration with the variables that only it reads, such as the password of the first user. */
async function trySchema(draft: Draft): Promise<Attempt> {
  const attempt = await complete(draft);
  const [schema, { env, base }] = [schemaOf(draft), draft];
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
    const isUnbuilt = draft.build !== undefined && draft.build.env === undefined;
    if (dryRun.report === undefined && !(isUnbuilt && count < MAX_BUILDS)) return { draft, dryRun };
    if (dryRun.report !== undefined && isUnbuilt) draft = { ...draft, build: { ...draft.build!, env: draft.env } };
    const amended = (dryRun.report === undefined ? withNamedVariables : amend)(draft, dryRun);
    if (!differs(draft, amended)) return { draft: amended, dryRun };
    if (count === MAX_DRY_RUNS) return { draft, dryRun };
    if (dryRun.hasBooted) booted = { draft, dryRun };
    draft = amended;
  }
}

/** Writes the files of the dry run to the copy. The service runs from the project, which a simulation cannot change. */
function observe(draft: Draft, workload: Workload | undefined): Promise<DryRun> {
  const { copy, service } = draft;
  const base = copy.pathOf(draft.base);
  const placeOf = (file: string): string => path.join(copy.pathOf(service.directory), PRELOADS, file);
  copy.add(placeOf(OBSERVER), readTemplate(OBSERVER));
  for (const [file, text] of programFilesOf(draft)) {
    const edited = path.join(service.directory, file);
    copy.add(placeOf(file), isFile(edited) ? fs.readFileSync(edited, 'utf8') : text);
  }
  const start = { ...draft.start, nodeOptions: ['--require', placeOf(OBSERVER), ...draft.start.nodeOptions] };
  const moved = { ...draft, base, start };
  for (const [file, text] of Object.entries(stubFiles(moved))) copy.add(file, text);
  dryRunCount += 1;
  const file = path.join(base, `.barksim-dry-run-${dryRunCount}.sim.mjs`);
  copy.add(file, scenarioText(moved, { workload, placeOf }));
  return tryFile(base, file);
}
