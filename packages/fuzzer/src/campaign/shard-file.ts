/** Reads and writes a shard's result. The shard's failure files are stored in the same directory. */
import fs from 'node:fs';
import path from 'node:path';
import {
  formatVersionedFile,
  runSeed,
  safeFileName,
  SEVERITIES,
  shortHash,
  toPlainJson,
  type Scenario,
} from '@barksim/sim-core';
import {
  anything,
  byValue,
  count,
  fields,
  fingerprint,
  listOf,
  oneOf,
  orNull,
  recordOf,
  text,
  textOrNull,
  trueOrFalse,
  type Schema,
} from '@barksim/sim-core/schema';
import { readFailureFile } from '../failure/failure-file.ts';
import { describeFileError } from '../failure/file-errors.ts';
import { InputFileError, readVersionedFile, writeWithDirectory, type FileFormat } from '../failure/versioned-file.ts';
import type { SeedOptions } from '../seed-options.ts';
import { seedsAt, type SeedSequence, type Shard } from '../seeds/seed-sequence.ts';
import { runOrTimeOut } from '../seeds/stoppable.ts';
import { DEPENDENCE_IN_WORDS } from '../verify/diagnose.ts';
import { CAMPAIGN_ENDS, keyOfFailure, type CampaignFailure, type CampaignResult } from './campaign-result.ts';

export interface ShardResult {
  readonly shard: Shard;
  readonly campaign: CampaignIdentity;
  readonly workers: number;
  readonly result: CampaignResult;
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
    seeds: text,
    options: fields(
      {},
      { untilMicros: count, bug: text, strict: trueOrFalse, liveness: anything, onlyHarm: trueOrFalse },
    ),
    firstFingerprint: orNull(fingerprint),
  }),
  workers: count,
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

/**
 * Writes a shard file atomically and returns its path. Failures are referenced by file name rather than embedded. The
 * shard file's name includes a hash of the campaign, so different campaigns don't overwrite each other.
 */
export function writeShardFile(directory: string, { shard, campaign, workers, result, files }: ShardResult): string {
  const { scenario, seeds, options } = campaign;
  const name = safeFileName(`${scenario.replaceAll('/', '-')}.${shard.number}-of-${shard.count}`);
  const hash = shortHash(JSON.stringify([scenario, seeds, options]));
  const file = path.join(directory, `${name}.${hash}${EXTENSION}`);
  const failures = result.failures.map(({ failure: _failure, ...found }) => {
    const failureFile = files.get(keyOfFailure(found));
    return { ...found, file: failureFile === undefined ? null : path.basename(failureFile) };
  });
  const nondeterministic = result.nondeterministic.map(toPlainJson);
  const stored = { ...result, failures, nondeterministic, wallMillis: Math.round(result.wallMillis) };
  writeWithDirectory(file, formatVersionedFile(FORMAT, { shard, campaign, workers, result: stored }));
  return file;
}

/** Reads the shards in a directory, keyed by path. Throws InputFileError if there are none or one is invalid. */
export function readShardFiles(directory: string): Map<string, ShardResult> {
  const expected = 'expected the --out directory of `barksim fuzz --shard`';
  let names: string[];
  try {
    names = fs.readdirSync(directory).filter((name) => name.endsWith(EXTENSION));
  } catch (error) {
    throw new InputFileError(`cannot read ${directory}: ${describeFileError(error)}; ${expected}`);
  }
  if (names.length === 0) throw new InputFileError(`no shards in ${directory}; ${expected}`);
  return new Map(names.sort().map((name) => [path.join(directory, name), readShardFile(path.join(directory, name))]));
}

type StoredFailure = Omit<CampaignFailure, 'failure'> & { readonly file: string | null };
type StoredShard = Omit<ShardResult, 'result' | 'files'> & {
  readonly result: Omit<CampaignResult, 'failures'> & { readonly failures: readonly StoredFailure[] };
};

function readShardFile(file: string): ShardResult {
  const stored = readVersionedFile(file, FORMAT) as StoredShard;
  const files = new Map<string, string>();
  const failures = stored.result.failures.map(({ file: name, ...failure }): CampaignFailure => {
    const failureFile = path.join(path.dirname(file), path.basename(name ?? ''));
    if (name === null || !fs.existsSync(failureFile)) return { ...failure, failure: undefined };
    files.set(keyOfFailure(failure), failureFile);
    return { ...failure, failure: readFailureFile(failureFile) };
  });
  return { ...stored, files, result: { ...stored.result, failures } };
}
