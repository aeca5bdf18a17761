/** Starts a service in simulations, and completes its draft until it runs, or until nothing more can be learned. */
import path from 'node:path';
import { commandsIn } from '../repository/scripts.ts';
import { readTemplate } from '../templates.ts';
import { amend, differs, withSamples, type Draft } from './draft.ts';
import { variablesOf, type Schema } from './find-schema.ts';
import { hasSqliteClient, POSTGRES } from './find-servers.ts';
import { TRIAL_PREFIX } from './project-files.ts';
import { scenarioText, supportFiles, type Workload } from './service-scenario.ts';
import { nodeArgumentsOf } from './start-command.ts';
import { tryText, type Trial } from './trial.ts';

export interface Attempt {
  readonly draft: Draft;
  readonly trial: Trial;
  /** The error of the first schema that could not be created. */
  readonly schemaError?: string | undefined;
}

/** A service may name only one missing variable at each start. */
const MAX_TRIALS = 20;
const OBSERVER = `${TRIAL_PREFIX}observer.cjs`;

/** Returns the first of the drafts that boots, or else how far the first one gets. */
export async function tryService(
  drafts: readonly Draft[],
  schemas: readonly Schema[],
  tell: (text: string) => void,
): Promise<Attempt> {
  const attempts: Attempt[] = [];
  for (const draft of drafts) {
    tell(`Starting ${path.relative('', path.join(draft.service.directory, draft.start.file))} in a simulation.`);
    // A migration needs the variables and the login that these trials find.
    const bare = await complete(draft);
    const attempt = await addSchema(bare, withSchemas(bare, schemas));
    if (attempt.trial.hasBooted) return attempt;
    attempts.push(attempt);
  }
  return attempts[0]!;
}

/** The migration of a service that prefers SQLite would change the user's own database file. */
function usesPostgres({ servers, service }: Draft): boolean {
  return servers.some(({ kind, isCalled }) => kind === POSTGRES && (isCalled === true || !hasSqliteClient(service)));
}

/** Returns a draft for each schema that suits the database of the service. */
function withSchemas({ draft, trial }: Attempt, schemas: readonly Schema[]): Draft[] {
  if (usesPostgres(draft)) return schemas.map((schema) => ({ ...draft, schema }));
  const { service } = draft;
  const lines =
    hasSqliteClient(service) && trial.sqliteTables.length === 0
      ? schemas.flatMap(({ migrate }) => migrate?.command ?? [])
      : [];
  return lines.flatMap((line) => {
    const sqliteCommands = commandsIn(service, line).map((command) => nodeArgumentsOf(service, command));
    return sqliteCommands.every((each) => each !== undefined) ? [{ ...draft, sqliteCommands }] : [];
  });
}

async function addSchema(bare: Attempt, drafts: readonly Draft[]): Promise<Attempt> {
  if (bare.trial.report === undefined) return { ...bare, draft: drafts[0] ?? bare.draft };
  let schemaError: string | undefined;
  for (const draft of drafts) {
    const attempt = await trySchema(draft);
    const { report, output, hasBooted } = attempt.trial;
    if (hasBooted) return { ...attempt, schemaError };
    if (report === undefined || draft.sqliteCommands !== undefined) schemaError ??= output.slice(-3).join('\n');
    // A service that creates its tables at its start may fail if they exist.
    else return bare.trial.hasBooted ? bare : { ...attempt, schemaError };
  }
  return { ...bare, schemaError };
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
  const start = { ...draft.start, nodeOptions: ['--require', `./${OBSERVER}`, ...draft.start.nodeOptions] };
  const files = {
    ...supportFiles(draft),
    [path.join(draft.service.directory, OBSERVER)]: readTemplate('observer.cjs'),
  };
  return tryText(draft.base, scenarioText({ ...draft, start }, workload), files);
}
