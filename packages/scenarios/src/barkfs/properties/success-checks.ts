/** Checks the operations that no fault should hinder. They may only fail on bad arguments, as with `ENOENT`. */
import type { ChunkHandle, FileOperation, MasterState } from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, SECOND, type Micros } from '@barksim/authoring';
import type { OperationRecord } from '@barksim/authoring/protocols';
import { hadDiskFault } from '../../disk-faults.ts';
import { oldestLocationMicros, possibleFiles } from './models/file-names.ts';
import { isNamespaceError } from './models/namespace-model.ts';
import { faultsExplainDataLoss } from './models/unavailable-chunks.ts';
import { chunkOf, type ObserverContext } from './observer-context.ts';
import { PROMPT, SUCCESS_AFTER_FAULTS } from './property-names.ts';

const DATA_OPERATIONS: readonly FileOperation['f'][] = ['read', 'write', 'append', 'stat', 'snapshot', 'truncate'];

/** Checks an operation as soon as it fails, because a lost chunk that explains a failure may be deleted later. */
export function checkSuccess(context: ObserverContext, record: OperationRecord): void {
  const { view, report, quietFromMicros, expectsSuccess } = context;
  if (!expectsSuccess || quietFromMicros === null || !isUnexplainedFailure(context, record, quietFromMicros)) return;
  const { operation, client, outcome, result } = record;
  const request = `${operation.f} ${operation.path ?? 'request'}`;
  report.violation(
    SUCCESS_AFTER_FAULTS,
    'every operation started after the last fault either succeeds or fails with a path error such as ENOENT',
    `${request} by ${view.nameOf(client)} ended with ${result} (outcome: ${outcome})`,
    [client],
  );
}

/** The time a new cluster needs to elect a leader and register its chunk servers. */
export const STARTUP_MICROS = 2 * SECOND;

/** Checks that an operation is served within `operationBoundMicros`, in a run whose faults BarkFS must mask. */
export function checkPrompt({ view, report, operationBoundMicros }: ObserverContext, record: OperationRecord): void {
  const { operation, client, result, invokedAtMicros } = record;
  if (operationBoundMicros === undefined || invokedAtMicros < STARTUP_MICROS) return;
  const durationMicros = view.nowMicros - invokedAtMicros;
  const isRefused = result === 'ENOSPC' || result === 'EIO';
  if (durationMicros <= operationBoundMicros && !isRefused) return;
  const end = isRefused ? `ended with ${result}` : `took ${formatMicros(durationMicros)}`;
  const seen = `${operation.f} ${operation.path} by ${view.nameOf(client)} ${end}`;
  report.violation(PROMPT, `every operation is served within ${formatMicros(operationBoundMicros)}`, seen, [client]);
}

/** How long an operator's command may take after the last fault. This allows for an election or two. */
const COMMAND_BOUND_MICROS = 4 * SECOND;

/**
 * Checks a master replacement that timed out or is still in progress at the end of the run. Operators start few
 * commands after the last fault, so this also covers the ones that they started earlier.
 */
export function checkReplacementEnds(
  { view, options, report, quietFromMicros }: ObserverContext,
  record: OperationRecord,
): void {
  const waitedMicros = view.nowMicros - Math.max(record.invokedAtMicros, quietFromMicros ?? Infinity);
  if (record.operation.f !== 'replace-master' || waitedMicros < COMMAND_BOUND_MICROS) return;
  // Only the leaving master may be broken, and only if the other voters are a majority without it.
  const { clusterSize, spareCount } = (view.stateOf(options.masters[0]!) as MasterState).options;
  const needed = options.masters.filter(
    (master) => master !== record.operation.leaving || clusterSize - spareCount < 3,
  );
  if (needed.some((master) => !view.isUp(master) || hadDiskFault(view, master))) return;
  report.violation(
    SUCCESS_AFTER_FAULTS,
    `a master is replaced within ${formatMicros(COMMAND_BOUND_MICROS)} of the last fault`,
    `${view.nameOf(record.client)} has waited for ${formatMicros(waitedMicros)} since then`,
    [record.client],
  );
}

function isUnexplainedFailure(context: ObserverContext, record: OperationRecord, sinceMicros: Micros): boolean {
  const { view, options } = context;
  const { invokedAtMicros, operation, result } = record;
  if (isNamespaceError(result) || result === 'ECANCELED') return false;
  // The master needs a while to learn that a full disk has space again, or that a restart has repaired a lost block.
  const knownAtMicros = sinceMicros + options.serverTimeoutMicros + 3 * options.heartbeatMicros;
  if (invokedAtMicros < (result === 'ENOSPC' ? knownAtMicros : sinceMicros)) return false;
  // The server may be lost permanently.
  if (operation.f === 'verify') return view.isUp(operation.server);
  if (!DATA_OPERATIONS.includes((operation as FileOperation).f)) return true;
  if (result === 'EIO' && view.nowMicros < knownAtMicros && mayUseHealedChunk(context, record)) return false;
  return !faultsExplainDataLoss(view, options);
}

/**
 * Whether a server may have repaired a block of the operation's file, by replaying its log after a restart. Until that
 * server reports again, the master is right to treat the block as lost.
 */
function mayUseHealedChunk(context: ObserverContext, record: OperationRecord): boolean {
  const { state, options } = context;
  const handles = possibleFiles(state.fileNames, record, options)
    .flatMap(({ fileId }) => state.metadata.files.get(fileId)?.chunks ?? [])
    .flatMap((handle) => [handle, chunkOf(context, handle)?.origin?.source]);
  // A chunk that has just been removed may have belonged to the file.
  const wasJustRemoved = (handle: ChunkHandle): boolean =>
    (state.removedChunks.get(handle) ?? -Infinity) >= oldestLocationMicros(record, options);
  return [...state.ledgers].some(
    ([handle, { hasReplayedCorrupt }]) => hasReplayedCorrupt && (handles.includes(handle) || wasJustRemoved(handle)),
  );
}
