/** Starts a service in simulations, and completes its draft until it runs, or until nothing more can be learned. */
import path from 'node:path';
import { readTemplate } from '../templates.ts';
import { amend, differs, type Draft } from './draft.ts';
import type { Schema } from './find-schema.ts';
import { hasSqliteClient, POSTGRES } from './find-servers.ts';
import { scenarioText, supportFiles, type Workload } from './service-scenario.ts';
import { tryText, type Trial } from './trial.ts';

export interface Attempt {
  readonly draft: Draft;
  readonly trial: Trial;
  /** The error of the first schema that could not be created. */
  readonly schemaError?: string | undefined;
}

/** A service may name only one missing variable at each start. */
const MAX_TRIALS = 20;
const OBSERVER = '.barksim-trial-observer.cjs';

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
    const attempt = usesPostgres(bare.draft) ? await addSchema(bare, schemas) : bare;
    if (attempt.trial.hasBooted) return attempt;
    attempts.push(attempt);
  }
  return attempts[0]!;
}

/** The migration of a service that prefers SQLite would change the user's own database file. */
function usesPostgres({ servers, service }: Draft): boolean {
  return servers.some(({ kind, isCalled }) => kind === POSTGRES && (isCalled === true || !hasSqliteClient(service)));
}

async function addSchema(bare: Attempt, schemas: readonly Schema[]): Promise<Attempt> {
  if (bare.trial.report === undefined) return { ...bare, draft: { ...bare.draft, schema: schemas[0] ?? {} } };
  let schemaError: string | undefined;
  for (const schema of schemas) {
    const attempt = await complete({ ...bare.draft, schema });
    if (attempt.trial.report === undefined) schemaError ??= attempt.trial.output.at(-1);
    // A service that creates its tables at its start may fail if they exist.
    else return bare.trial.hasBooted && !attempt.trial.hasBooted ? bare : { ...attempt, schemaError };
  }
  return { ...bare, schemaError };
}

/** Repeats a trial while it shows something that the draft lacks. Without a workload, the trial requests the routes. */
export async function complete(first: Draft, workload?: Workload): Promise<Attempt> {
  let draft = first;
  let booted: Attempt | undefined;
  for (let count = 1; ; count += 1) {
    const trial = await observe(draft, workload);
    // A made-up value has done harm.
    if (booted !== undefined && !trial.hasBooted) return booted;
    const amended = amend(draft, trial);
    if (!differs(draft, amended)) return { draft: amended, trial };
    if (count === MAX_TRIALS || trial.report === undefined) return { draft, trial };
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
