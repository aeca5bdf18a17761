/**
 * Reads and writes a shard's progress. The shard's failure files are stored in the same directory.
 *
 * Each attempt to run a shard writes its own file, with everything since the shard's first seed. Readers choose one of
 * these files and never add them up, so two attempts can run at once without a lock.
 */
import { randomBytes } from 'node:crypto';
import fs from 'node:fs';
import path from 'node:path';
import {
  formatVersionedFile,
  runSeed,
  safeFileName,
  SEVERITIES,
  shortHash,
  toPlainJson,
  type Commit,
  type Scenario,
} from '@barksim/sim-core';
import {
  anything,
  byValue,
  count,
  fields,
  fingerprint,
  listOf,
  matching,
  oneOf,
  orNull,
  recordOf,
  text,
  textOrNull,
  trueOrFalse,
  type Schema,
} from '@barksim/sim-core/schema';
import { tryReadFailureFile } from '../failure/failure-file.ts';
import { COMMIT } from '../failure/validate-failure.ts';
import {
  InputFileError,
  readEach,
  readVersionedFile,
  writeWithDirectory,
  type FileFormat,
} from '../failure/versioned-file.ts';
import type { SeedOptions } from '../seed-options.ts';
import { seedsAt, type SeedSequence, type Shard } from '../seeds/seed-sequence.ts';
import { prepareRun, runOrTimeOut } from '../seeds/stoppable.ts';
import { DEPENDENCE_IN_WORDS } from '../verify/diagnose.ts';
import {
  CAMPAIGN_ENDS,
  keyOfFailure,
  type CampaignFailure,
  type CampaignResult,
  type Checkpoint,
} from './campaign-result.ts';

/** A shard's code, seeds and options. A checkpoint is only resumed if they are all unchanged. */
export interface ShardIdentity {
  readonly shard: Shard;
  readonly campaign: CampaignIdentity;
  readonly commit: Commit | null;
  /** A hash of the project's code. */
  readonly code: string;
  /** A hash of each other argument that affects the result, by its name in messages, such as `--env`. */
  readonly settings: Readonly<Record<string, string>>;
  /**
   * A hash of each file that the shard is known to use, by its path from the repository's root. A shard file may be
   * untrusted, so never open these paths.
   */
  readonly loaded: Readonly<Record<string, string>>;
  readonly variables: ShardVariables;
}

/** A shard's environment variables. */
export interface ShardVariables {
  /** The names of all that were set. */
  readonly present: readonly string[];
  /** A hash of each one that the scenario files may depend on, by its name. */
  readonly used: Readonly<Record<string, string>>;
  /** Those that the user's own modules have read by name, rather than through a library or as part of a copy. */
  readonly named: readonly string[];
}

export interface ShardResult extends ShardIdentity, Checkpoint {
  /** When the first attempt started, in ISO 8601 format. */
  readonly startedAt: string;
  readonly workers: number;
  /** This attempt's time budget, which includes the time of the attempts before it. 0 if it has none. */
  readonly timeBudgetMillis: number;
  /** Failure file paths, keyed by `keyOfFailure`. */
  readonly files: ReadonlyMap<string, string>;
}

/** The values that all of a campaign's shards must agree on. */
export interface CampaignIdentity {
  readonly scenario: string;
  /** The seeds of all shards, such as `0..999`, or `0..` without a limit. */
  readonly seeds: string;
  readonly options: SeedOptions;
  /** A hash of the first seed's events, to detect shards that ran different code. Null if the seed didn't finish. */
  readonly firstFingerprint: string | null;
}

/** Time limit for the run that computes `firstFingerprint`. If it is exceeded, that value isn't compared. */
const MAX_SEED_MILLIS = 10_000;

/** Computes a campaign's identity by running its first seed. `seeds` must cover the whole campaign, not one shard. */
export function identifyCampaign(scenario: Scenario, seeds: SeedSequence, options: SeedOptions): CampaignIdentity {
  const first = String(seeds.first);
  const last = seeds.count === undefined ? '' : seedsAt(seeds, seeds.count - 1, 1)[0];
  let firstFingerprint: string | null = null;
  try {
    prepareRun({ scenario, options });
    firstFingerprint = runOrTimeOut(() => runSeed(scenario, first, options), MAX_SEED_MILLIS).fingerprint;
  } catch {
    // Ignore the error here, because the campaign will report it.
  }
  return { scenario: scenario.name, seeds: `${first}..${last}`, options, firstFingerprint };
}

const tally = fields({ drawn: count, fired: count, mattered: count });

const counts = recordOf(count);
const activity = fields({ boots: count, operations: recordOf(counts), requests: recordOf(counts) }, { actions: count });
const countTree: Schema = byValue((value) => (typeof value === 'object' ? recordOf(countTree) : count));
const tested = fields(
  { nodes: recordOf(recordOf(activity)), events: count, checks: counts, skipped: counts },
  {},
  countTree,
);

const shardFile = fields({
  format: text,
  version: count,
  shard: fields({ number: count, count }),
  campaign: fields({
    scenario: text,
    seeds: matching(/^\d+\.\.\d*$/, 'a range such as 0..999'),
    options: fields(
      {},
      { untilMicros: count, bug: text, strict: trueOrFalse, liveness: anything, onlyHarm: trueOrFalse },
    ),
    firstFingerprint: orNull(fingerprint),
  }),
  commit: orNull(COMMIT),
  code: fingerprint,
  settings: recordOf(text),
  loaded: recordOf(text),
  variables: fields({ present: listOf(text), used: recordOf(text), named: listOf(text) }),
  startedAt: matching(/^\d{4}-\d\d-\d\dT[\d:.]+Z$/, 'a time such as 2027-01-08T03:00:00.000Z'),
  workers: count,
  timeBudgetMillis: count,
  namedSeeds: listOf(text),
  verified: recordOf(fingerprint),
  result: fields(
    {
      scenario: text,
      endedBy: oneOf(CAMPAIGN_ENDS),
      seedsRun: count,
      failures: listOf(
        fields(
          { seed: text, property: text, title: text, eventIndex: count, file: textOrNull },
          { severity: oneOf(SEVERITIES) },
        ),
      ),
      remarks: listOf(
        fields({ kind: oneOf(['warning', 'accepted']), title: text, seen: text, seed: text, seeds: count }),
      ),
      undecided: listOf(fields({ seed: text, reasons: listOf(text) })),
      nondeterministic: listOf(
        fields({ seed: text, divergence: anything }, { dependence: oneOf(Object.keys(DEPENDENCE_IN_WORDS)) }),
      ),
      verifiedSeeds: count,
      events: count,
      simulatedMicros: count,
      coverage: recordOf(count),
      faults: recordOf(tally),
      tested,
      gaps: listOf(
        fields(
          { rule: text, text },
          { subject: text, pending: text, isIsolated: trueOrFalse, output: recordOf(listOf(text)) },
        ),
      ),
      fingerprint,
      wallMillis: count,
    },
    {
      codeCoverage: recordOf(fields({ lines: counts, handlers: counts })),
      broken: fields(
        { seed: text, message: text },
        { isEndless: trueOrFalse, isTimedOut: trueOrFalse, isUsageError: trueOrFalse, needsStrict: trueOrFalse },
      ),
    },
  ),
});

const FORMAT: FileFormat = {
  name: 'barksim-shard',
  version: 1,
  description: 'a shard result',
  schema: shardFile,
};

/** Shard files don't end in `.json`, so that they aren't mistaken for failure files. */
const EXTENSION = '.shard';

/** Returns the start of the file names that all attempts at this shard share. */
function prefixOf(identity: ShardIdentity): string {
  const { campaign, commit, code, settings } = identity;
  const { scenario, seeds, options } = campaign;
  return `${nameOf(identity)}.${shortHash(JSON.stringify([scenario, seeds, options, commit, code, settings]))}.`;
}

function nameOf({ shard, campaign }: ShardIdentity): string {
  return safeFileName(`${campaign.scenario.replaceAll('/', '-')}.${shard.number}-of-${shard.count}`);
}

function listShardFiles(directory: string): string[] {
  return fs.existsSync(directory) ? fs.readdirSync(directory).filter(isShardFile).sort() : [];
}

/** Whether the directory has results for this scenario and shard number, with any code, seeds and options. */
export function hasAttempt(directory: string, identity: ShardIdentity): boolean {
  return listShardFiles(directory).some((name) => name.startsWith(`${nameOf(identity)}.`));
}

/** Returns the path for a new attempt's file. */
export function newShardFile(directory: string, identity: ShardIdentity): string {
  return path.join(directory, `${prefixOf(identity)}${randomBytes(4).toString('hex')}${EXTENSION}`);
}

/** Writes a shard file atomically. Failures are referenced by file name rather than embedded. */
export function writeShardFile(file: string, { result, files, ...rest }: ShardResult): void {
  const failures = result.failures.map(({ failure: _failure, ...found }) => {
    const failureFile = files.get(keyOfFailure(found));
    return { ...found, file: failureFile === undefined ? null : path.basename(failureFile) };
  });
  const nondeterministic = result.nondeterministic.map(toPlainJson);
  const stored = { ...result, failures, nondeterministic, wallMillis: Math.round(result.wallMillis) };
  writeWithDirectory(file, formatVersionedFile(FORMAT, { ...rest, result: stored }), { flush: true });
}

/** A file or a variable that differs between two attempts. */
export interface Change {
  /** A path, or `$NAME`. */
  readonly name: string;
  /** Whether it can differ merely because the machines do, like build output or a variable that a library reads. */
  readonly mayBeIncidental: boolean;
}

export function listChanges(one: ShardIdentity, other: ShardIdentity): Change[] {
  // A commit says nothing about the code outside its repository.
  const files = listChangedHashes(one.loaded, other.loaded).map((name) => ({
    name,
    mayBeIncidental: !name.startsWith('../'),
  }));
  const named = [...one.variables.named, ...other.variables.named];
  const variables = listChangedVariables(one.variables, other.variables).map((name) => ({
    name: `$${name}`,
    mayBeIncidental: !named.includes(name),
  }));
  return [...files, ...variables];
}

/** Code that finds its variables in a listing doesn't use those that aren't set, so their presence counts too. */
function listChangedVariables(one: ShardVariables, other: ShardVariables): string[] {
  const used = new Set(Object.keys({ ...one.used, ...other.used }));
  const onlyInOne = new Set(one.present).symmetricDifference(new Set(other.present));
  return [...used.intersection(onlyInOne).union(new Set(listChangedHashes(one.used, other.used)))];
}

/** Only compares what both have used, because an attempt uses less if a build is cached or its first seed times out. */
function listChangedHashes(one: ShardIdentity['loaded'], other: ShardIdentity['loaded']): string[] {
  return Object.keys(one).filter((name) => Object.hasOwn(other, name) && one[name] !== other[name]);
}

function readAttempts(
  directory: string,
  identity: ShardIdentity,
  onUnreadable: (problem: string) => void,
): ShardResult[] {
  const own = listShardFiles(directory).filter((name) => name.startsWith(prefixOf(identity)));
  const files = own.map((name) => path.join(directory, name));
  return [...readEach(files, readShardFile, onUnreadable).values()];
}

/** Returns a file or variable that has changed since the latest attempt with the same code and options. */
export function findChange(directory: string, identity: ShardIdentity): Change | undefined {
  const attempts = readAttempts(directory, identity, () => {});
  const latest = attempts.sort(byStart).at(-1);
  return latest && listChanges(latest, identity)[0];
}

/** Returns the readable attempt to resume. Throws InputFileError if the first seed ran differently. */
export function findFurthestAttempt(
  directory: string,
  identity: ShardIdentity,
  onUnreadable: (problem: string) => void,
): ShardResult | undefined {
  const readable = readAttempts(directory, identity, onUnreadable);
  const attempts = readable.filter((attempt) => listChanges(attempt, identity).length === 0);
  if (attempts.some(({ campaign }) => haveDifferentRuns(campaign, identity.campaign)))
    throw new InputFileError(
      `cannot resume the shard in ${directory}, because its first seed now gives a different run. ` +
        'The code or the environment has changed, or the scenario is nondeterministic. Use another --out directory',
    );
  return attempts.sort(byProgress).at(-1);
}

function haveDifferentRuns(one: CampaignIdentity, other: CampaignIdentity): boolean {
  const fingerprints = [one.firstFingerprint, other.firstFingerprint];
  return !fingerprints.includes(null) && one.firstFingerprint !== other.firstFingerprint;
}

export function isFinished({ result }: Checkpoint): boolean {
  return result.endedBy !== 'interrupted';
}

export function byStart(left: ShardResult, right: ShardResult): number {
  return Date.parse(left.startedAt) - Date.parse(right.startedAt);
}

/** Compares two attempts at the same shard. The one that got further comes last. */
export function byProgress(left: Checkpoint, right: Checkpoint): number {
  const runsOf = ({ result, namedSeeds }: Checkpoint): number => result.seedsRun + namedSeeds.length;
  return (
    runsOf(left) - runsOf(right) ||
    Number(isFinished(left)) - Number(isFinished(right)) ||
    left.result.wallMillis - right.result.wallMillis
  );
}

export function isShardFile(file: string): boolean {
  return file.endsWith(EXTENSION);
}

type StoredFailure = Omit<CampaignFailure, 'failure'> & { readonly file: string | null };
type StoredShard = Omit<ShardResult, 'result' | 'files'> & {
  readonly result: Omit<CampaignResult, 'failures'> & { readonly failures: readonly StoredFailure[] };
};

/** Throws InputFileError if the file is invalid. */
export function readShardFile(file: string): ShardResult {
  const stored = readVersionedFile(file, FORMAT) as StoredShard;
  const files = new Map<string, string>();
  const failures = stored.result.failures.map(({ file: name, ...found }): CampaignFailure => {
    const failureFile = path.join(path.dirname(file), path.basename(name ?? ''));
    const failure = name === null ? undefined : tryReadFailureFile(failureFile);
    if (failure !== undefined) files.set(keyOfFailure(found), failureFile);
    return { ...found, failure };
  });
  return { ...stored, files, result: { ...stored.result, failures } };
}
