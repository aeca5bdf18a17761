/** File client workloads: either a script or random operations on a few shared paths. */
import {
  HIDDEN_DIRECTORY,
  MAX_ATTRIBUTES_LENGTH,
  type Attributes,
  type BarkfsOptions,
  type ChangeCondition,
  type ClientOperation,
  type FileOperation,
} from '@barksim/barkfs-nodes/barkfs';
import type { Micros, RandomStream } from '@barksim/authoring';
import type { OperatorWorkload } from './operator.ts';
import { makeRecord } from './records.ts';

export const OPERATION_KINDS = [
  'drain',
  'snapshot',
  'rename',
  'set-attributes',
  'truncate',
  'undelete',
  'delete',
  'list',
  'stat',
  'mkdir',
  'write',
  'append',
  'read',
  'create',
] as const;

type OperationKind = (typeof OPERATION_KINDS)[number];

/** The relative frequency of each operation. Omitted operations never run. */
export type OperationWeights = Readonly<Partial<Record<OperationKind, number>>>;

export const DEFAULT_WEIGHTS: OperationWeights = {
  read: 5,
  write: 2,
  append: 4,
  create: 2,
  mkdir: 1,
  delete: 1,
  rename: 1,
  truncate: 1,
  undelete: 1,
  list: 1,
  stat: 1,
};

export interface RandomWorkload {
  readonly kind: 'random';
  /** Maximum number of operations in progress. */
  readonly concurrency: number;
  readonly weights: OperationWeights;
  /** Files that clients write to, but never append to. */
  readonly writtenPaths: readonly string[];
  /** Files that clients only append to. */
  readonly appendedPaths: readonly string[];
  readonly directories: readonly string[];
  /** Reads and writes start within this many chunks of the beginning of a file. */
  readonly writeSpanChunks: number;
  readonly pauseMinMicros: Micros;
  readonly pauseMaxMicros: Micros;
  /** Probability that an operation has a malformed, reserved or unsuitable path, in parts per million. Default: 0. */
  readonly badPathPpm?: number;
  /** No random operation starts after this time, on the client's monotonic clock. */
  readonly stopAtMicros: Micros;
  /** Operations to execute after `stopAtMicros`, in order. */
  readonly lastOperations?: readonly FileOperation[];
}

export type ScriptStep =
  | { readonly do: 'operation'; readonly operation: ClientOperation }
  | { readonly do: 'wait'; readonly micros: Micros }
  /** Waits until this time on the client's monotonic clock. */
  | { readonly do: 'wait-until'; readonly micros: Micros }
  | { readonly do: 'say'; readonly text: string };

export function perform(operation: ClientOperation): ScriptStep {
  return { do: 'operation', operation };
}

export interface ScriptedWorkload {
  readonly kind: 'script';
  readonly steps: readonly ScriptStep[];
}

export type Workload = RandomWorkload | ScriptedWorkload | OperatorWorkload;

export interface WorkloadProgress {
  /** The number assigned to the most recent record. */
  records: number;
}

/** Probability that a rename, snapshot or stat targets a directory, in parts per million. */
const DIRECTORY_PPM = 200_000;
/** Probability of setting each optional argument, in parts per million. */
const OPTION_PPM = 250_000;
/** Probability that an attribute is about as long as the limit, in parts per million. */
const LONG_ATTRIBUTE_PPM = 20_000;

/** Paths that no client may create, move or delete. */
const BAD_PATHS = ['/', HIDDEN_DIRECTORY, `${HIDDEN_DIRECTORY}/new`, '', 'data-a', '/d/', '/d//e', '/d/.', '/d/..'];

/** Valid paths that usually lead to a file where a directory is expected, or the other way around. */
const CONFUSING_PATHS = ['/data-a', '/data-a/x', '/f'];

/** Sometimes replaces one of an operation's paths with a bad one. */
export function withBadPath(operation: ClientOperation, ppm: number, random: RandomStream): ClientOperation {
  if (ppm === 0 || !('path' in operation) || !random.chance(ppm)) return operation;
  const field = 'to' in operation ? random.pick(['path', 'to']) : 'path';
  // An append must not go to a file that clients overwrite.
  const mayConfuse = operation.f !== 'append' && random.chance(500_000);
  return { ...operation, [field]: random.pick(mayConfuse ? CONFUSING_PATHS : BAD_PATHS) };
}

export function drawOperation(
  workload: RandomWorkload,
  options: BarkfsOptions,
  progress: WorkloadProgress,
  client: number,
  random: RandomStream,
): ClientOperation {
  const paths = [...workload.writtenPaths, ...workload.appendedPaths];
  const f = drawKind(workload.weights, random);
  switch (f) {
    case 'read': {
      const span = drawSpan(workload, options, random);
      const length = random.int(1, Math.floor((options.chunkBytes * 3) / 2));
      return { f, path: random.pick(paths), offset: random.int(0, span - 1), length };
    }
    case 'write': {
      const span = drawSpan(workload, options, random);
      const length = random.int(1, random.chance(200_000) ? options.chunkBytes : options.chunkBytes >> 2);
      const data = makeRecord(client, ++progress.records, length).slice(0, length);
      return { f, path: random.pick(workload.writtenPaths), offset: random.int(0, span - 1), data };
    }
    case 'append': {
      const length = random.int(16, options.appendMaxBytes);
      const record = makeRecord(client, ++progress.records, length);
      return { f, path: random.pick(workload.appendedPaths), record };
    }
    case 'create':
    case 'undelete':
      return { f, path: random.pick(paths) };
    case 'mkdir':
      return { f, path: random.pick(workload.directories) };
    case 'delete':
      return { f, path: random.pick([...paths, ...workload.directories]), ...drawCondition(paths, random) };
    case 'drain':
      return { f: random.pick(['drain', 'drain', 'undrain']), server: options.chunkServers.at(-1)! };
    case 'snapshot':
      return { f, ...drawTwoPaths(workload, random), withCount: random.chance(OPTION_PPM) };
    case 'rename': {
      const rename = { f, ...drawTwoPaths(workload, random), noReplace: random.chance(OPTION_PPM) };
      return random.chance(OPTION_PPM) ? { ...rename, attributes: drawAttributes(random) } : rename;
    }
    case 'set-attributes':
      return { f, path: random.pick([...paths, ...workload.directories]), attributes: drawAttributes(random) };
    case 'truncate':
      return {
        f,
        path: random.pick(paths),
        length: random.pick([0, random.int(1, drawSpan(workload, options, random))]),
      };
    case 'list':
      return { f, path: random.chance(500_000) ? '/' : random.pick(workload.directories) };
    case 'stat': {
      const path = random.pick(random.chance(DIRECTORY_PPM) ? workload.directories : paths);
      return { f, path, withoutSize: random.chance(OPTION_PPM) };
    }
  }
}

function drawTwoPaths(workload: RandomWorkload, random: RandomStream): { path: string; to: string } {
  // Use separate paths for writes and appends. Only a restored file can move from one set of paths to the other.
  const files = random.chance(500_000) ? workload.writtenPaths : workload.appendedPaths;
  const names = random.chance(DIRECTORY_PPM) ? workload.directories : files;
  return { path: random.pick(names), to: random.pick(names) };
}

/** Sometimes makes a change conditional. File ids count up from 1, so a low one may be right. */
function drawCondition(paths: readonly string[], random: RandomStream): ChangeCondition {
  return random.chance(OPTION_PPM) ? { onlyIf: { path: random.pick(paths), fileId: random.int(1, 6) } } : {};
}

function drawAttributes(random: RandomStream): Attributes {
  const name = random.pick(['a', 'b']);
  // With its name, the shorter value just fits.
  if (random.chance(LONG_ATTRIBUTE_PPM)) return { [name]: 'x'.repeat(MAX_ATTRIBUTES_LENGTH - random.int(0, 1)) };
  return { [name]: random.pick(['', String(random.int(1, 999))]) };
}

/** Draws an upper bound for offsets. This favors low offsets, because a write that skips a chunk is rejected. */
function drawSpan(workload: RandomWorkload, options: BarkfsOptions, random: RandomStream): number {
  return random.int(1, workload.writeSpanChunks) * options.chunkBytes;
}

function drawKind(weights: OperationWeights, random: RandomStream): OperationKind {
  let total = 0;
  for (const kind of OPERATION_KINDS) total += weights[kind] ?? 0;
  let remaining = random.int(0, total - 1);
  for (const kind of OPERATION_KINDS) {
    remaining -= weights[kind] ?? 0;
    if (remaining < 0) return kind;
  }
  return 'read';
}
