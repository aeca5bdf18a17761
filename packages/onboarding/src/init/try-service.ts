/** Starts a service in the simulator repeatedly, adding any missing servers and secrets to the draft scenario. */
import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '@barksim/project';
import { isFile } from '../repository/packages.ts';
import { listVariablesInCode } from '../repository/settings.ts';
import { readTemplate } from './templates.ts';
import type { Consent } from './consent.ts';
import { amend, differs, schemaOf, type Draft } from './draft.ts';
import { findBuilds } from './find-build.ts';
import { hasDatabaseClient, hasSqliteClient, mainDatabaseOf } from './find-servers.ts';
import { isEssential } from './sample-values.ts';
import type { DatabaseKind } from './server-kinds.ts';
import { scenarioText, starterOf, stubFiles, type Workload } from './service-scenario.ts';
import { findIgnoredBuild } from './start-command.ts';
import type { Schema } from './starting-data.ts';
import { lacksModule, tryFile, type DryRun } from './dry-run.ts';

export interface Attempt {
  readonly draft: Draft;
  readonly dryRun: DryRun;
}

/** The limit is generous because each dry run may reveal just one more missing server or secret. */
const MAX_DRY_RUNS = 20;
const OBSERVER = 'observer.cjs';
/** The folder for preloaded scripts. A simulated process can only read its own package and `node_modules` folders. */
const PRELOADS = '.barksim-dry-run/node_modules';
const FOR_BUILD = 'build the service in a temporary copy of your project';
/** Gives each dry run a unique file name, because Node.js caches modules by path. */
let dryRunCount = 0;

/** Builds and starts the service, then sets up its database. Returns undefined if the user declines the build. */
export async function tryService(
  draft: Draft,
  schema: Schema,
  consent: Consent,
  onProgress: (text: string) => void,
): Promise<Attempt | undefined> {
  const { file, framework } = draft.start;
  const shownFile = path.relative('', path.join(draft.service.directory, file));
  onProgress(`Starting ${file === framework?.server[0] ? framework.name : shownFile} in a simulation.`);
  const bare = await addBuild(draft, consent);
  // The migration comes last because it needs the variables and login that the earlier dry runs discovered.
  return bare && addSchema(bare, schema);
}

/** Tries each candidate build and returns the first attempt that succeeds, or the first failure if none does. */
async function addBuild(draft: Draft, consent: Consent, lacksOutput = false): Promise<Attempt | undefined> {
  const { service, start, prisma } = draft;
  const hasScript = 'build' in service.scripts && start.framework === undefined;
  const needsScript = hasScript && (lacksOutput || findIgnoredBuild(service.directory, start.file) !== undefined);
  // The `build` script may generate a module that the program imports.
  const orWithScript = async (attempt: Attempt): Promise<Attempt> => {
    const built = hasScript && !needsScript && lacksModule(attempt.dryRun) && (await addBuild(draft, consent, true));
    if (!built) return attempt;
    if (built.dryRun.report !== undefined) return lacksModule(built.dryRun) ? attempt : built;
    return { ...built, dryRun: { ...built.dryRun, output: [...attempt.dryRun.output, ...built.dryRun.output] } };
  };
  let failed: Attempt | undefined;
  for (const build of findBuilds(service, start.framework, prisma, needsScript)) {
    if (!(await consent.allows(build.commands, FOR_BUILD))) break;
    const attempt = await complete({ ...draft, build });
    if (attempt.dryRun.report !== undefined) return orWithScript(attempt);
    failed ??= attempt;
  }
  if (start.framework !== undefined || needsScript) return failed;
  // Try without a build, since the user may have generated the Prisma client already.
  const unbuilt = await complete(draft);
  return unbuilt.dryRun.hasBooted ? unbuilt : (failed ?? orWithScript(unbuilt));
}

/** Returns the kind of database server that the service uses, or undefined if it seems to use SQLite instead. */
function usedDatabaseOf({ servers, service }: Draft): DatabaseKind | undefined {
  const main = mainDatabaseOf(servers);
  return main?.isCalled === true || !hasSqliteClient(service) ? main?.kind : undefined;
}

/** Attaches the schema to the service's database. Throws UsageError if the database can't be identified. */
function withSchema(draft: Draft, schema: Schema): Draft {
  if (schema.file === undefined && usedDatabaseOf(draft) !== undefined) return { ...draft, schema };
  if (!hasDatabaseClient(draft.service))
    throw new UsageError("`init` didn't find a database for this service: use --data none");
  const moved = withSqliteInProject(draft);
  const file = schema.file ?? findSqliteFile(moved);
  const sql = schema.sql?.join(' ') ?? schema.migrate?.sql;
  if (file === undefined && sql !== undefined)
    throw new UsageError(`cannot tell where the SQLite database is: add its path, as in --data '${sql} into app.db'`);
  return { ...moved, sqlite: { ...schema, file, base: draft.base } };
}

/** Moves an absolute SQLite path, such as `/data/app.db`, into the project, the only place a migration can write. */
function withSqliteInProject(draft: Draft): Draft {
  const address = findSqliteAddress(draft);
  const moved = address?.replace(/^(file:)?\/(?:[\w.-]*\/)*/, '$1./');
  const entries = Object.entries(draft.env).map(([name, value]) => [name, value === address ? moved : value]);
  return { ...draft, env: Object.fromEntries(entries) };
}

function findSqliteAddress({ env, prisma }: Draft): string | undefined {
  return [prisma?.url, env[prisma?.variable ?? ''], ...Object.values(env)].find((value = '') =>
    /^file:|^[\w./-]+\.(?:db|sqlite3?)$/.test(value),
  );
}

/**
 * Returns the absolute path of the configured SQLite file. Prisma's native engine resolves it relative to the schema
 * file.
 */
function findSqliteFile(draft: Draft): string | undefined {
  const { prisma, service } = draft;
  const address = findSqliteAddress(draft);
  const folder = prisma?.hasNativeEngine ? path.join(prisma.owner.directory, prisma.schema, '..') : service.directory;
  return address && path.resolve(folder, address.replaceAll(/^file:|\?.*/g, ''));
}

async function addSchema(bare: Attempt, schema: Schema): Promise<Attempt> {
  if ((schema.migrate ?? schema.sql) === undefined) return { ...bare, draft: { ...bare.draft, schema } };
  const draft = withSchema(bare.draft, schema);
  if (bare.dryRun.report === undefined) return { ...bare, draft };
  const attempt = await complete(draft);
  if (attempt.dryRun.report !== undefined) return attempt;
  // Keep the ports found earlier, so that the scenario is correct once the user fixes the migration.
  return { ...attempt, dryRun: { ...attempt.dryRun, ports: bare.dryRun.ports } };
}

/** Describes the files or command that create the tables, for use in a message. */
export function describeSchema(draft: Draft): string | undefined {
  const { migrate, sql, commands } = schemaOf(draft);
  if (migrate === undefined) return sql?.join(', ');
  if (migrate.sql === undefined) return `\`${migrate.command}\``;
  return `${migrate.sql}, and their rows from \`${commands!.at(-1)!.line}\``;
}

/** Repeats dry runs, adding missing servers and variables to the draft each time, until it stops changing. */
export async function complete(first: Draft, workload?: Workload): Promise<Attempt> {
  let draft = first;
  let booted: Attempt | undefined;
  for (let count = 1; ; count += 1) {
    const dryRun = await observe(draft, workload);
    // The latest additions stopped the service from booting, so discard them.
    if (booted !== undefined && !dryRun.hasBooted) return booted;
    if (dryRun.report === undefined) return { draft, dryRun };
    if (draft.build !== undefined) draft = { ...draft, build: { env: draft.env, ...draft.build } };
    const amended = amend(draft, dryRun);
    if (!differs(draft, amended)) return { draft: amended, dryRun };
    if (count === MAX_DRY_RUNS) return { draft, dryRun };
    if (dryRun.hasBooted) booted = { draft, dryRun };
    draft = amended;
  }
}

/** Performs one dry run. Generated files go in a copy of the project, but the service runs from the original. */
function observe(draft: Draft, workload: Workload | undefined): Promise<DryRun> {
  const { copy, service } = draft;
  const base = copy.pathOf(draft.base);
  const placeOf = (file: string): string => path.join(copy.pathOf(service.directory), PRELOADS, file);
  copy.add(placeOf(OBSERVER), readTemplate(OBSERVER));
  const essential = listVariablesInCode(service.directory).filter((name) => isEssential(name, undefined));
  copy.add(placeOf('essential-variables.json'), JSON.stringify(essential));
  const starter = starterOf(draft.start);
  const program = starter && placeOf(draft.start.file);
  const edited = path.join(service.directory, draft.start.file);
  if (program) copy.add(program, isFile(edited) ? fs.readFileSync(edited, 'utf8') : starter);
  const start = { ...draft.start, nodeOptions: ['--require', placeOf(OBSERVER), ...draft.start.nodeOptions] };
  const moved = { ...draft, base, start };
  for (const [file, text] of Object.entries(stubFiles(moved))) copy.add(file, text);
  dryRunCount += 1;
  const file = path.join(base, `.barksim-dry-run-${dryRunCount}.sim.mjs`);
  copy.add(file, scenarioText(moved, { workload, program }));
  return tryFile(base, file);
}
