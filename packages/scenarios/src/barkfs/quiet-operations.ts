/** Checks operations that start after the last fault. They may only fail because of their path, as with `ENOENT`. */
import type { BarkfsOptions, FileOperation } from '@barksim/barkfs-nodes/barkfs';
import { formatMicros, observer, SECOND, type Check, type Micros } from '@barksim/authoring';
import type { OperationRecord, WorldView } from '@barksim/authoring/protocols';
import { mayHaveHealed } from './properties/models/excuses.ts';
import { isNamespaceError } from './properties/models/namespace-model.ts';
import { faultsExplainDataLoss } from './properties/models/unavailable-chunks.ts';
import { SUCCESS_AFTER_FAULTS } from './properties/property-names.ts';

const DATA_OPERATIONS: readonly FileOperation['f'][] = ['read', 'write', 'append', 'stat', 'snapshot', 'truncate'];

/**
 * Checks each operation that started at or after `sinceMicros`. It does so when the operation ends, because a lost
 * chunk that explains a failure may be deleted later.
 */
export function successAfterFaults(sinceMicros: Micros, options: BarkfsOptions): Check {
  return observer((view, report, { liveness }) => {
    let endedSeen = 0;
    const check = (record: OperationRecord): void => {
      if (!isUnexplainedFailure(view, record, sinceMicros, options)) return;
      const { operation, client, outcome, result } = record;
      const request = `${operation.f} ${operation.path ?? 'request'}`;
      report.violation(
        SUCCESS_AFTER_FAULTS,
        'every operation started after the last fault either succeeds or fails with a path error such as ENOENT',
        `${request} by ${view.nameOf(client)} ended with ${result} (outcome: ${outcome})`,
        [client],
      );
    };
    return {
      afterEvent() {
        // In a liveness phase, some nodes stay faulty.
        if (liveness !== undefined) return;
        const { ended } = view.history;
        for (; endedSeen < ended.length; endedSeen += 1) check(ended[endedSeen]!);
      },
      save: () => endedSeen,
      load(saved: number) {
        endedSeen = saved;
      },
    };
  });
}

function isUnexplainedFailure(
  view: WorldView,
  { invokedAtMicros, outcome, operation, result }: OperationRecord,
  sinceMicros: Micros,
  options: BarkfsOptions,
): boolean {
  if (outcome === 'ok' || isNamespaceError(result)) return false;
  // The master needs a while to learn that a full disk has space again, or that a restart has repaired a lost block.
  const knownAtMicros = sinceMicros + options.serverTimeoutMicros + 3 * options.heartbeatMicros;
  if (invokedAtMicros < (result === 'ENOSPC' ? knownAtMicros : sinceMicros)) return false;
  // The server may be lost permanently.
  if (operation.f === 'verify') return view.isUp(operation.server);
  if (!DATA_OPERATIONS.includes((operation as FileOperation).f)) return true;
  if (result === 'EIO' && view.nowMicros < knownAtMicros && mayHaveHealed(view, options)) return false;
  return !faultsExplainDataLoss(view, options);
}

/** The time a new cluster needs to elect a leader and register its chunk servers. */
const STARTUP_MICROS = 2 * SECOND;

/** Describes the first operation that took longer than `boundMicros`, if there is one. */
export function findSlowOperation(view: WorldView, sinceMicros: Micros, boundMicros: Micros): string | undefined {
  const durationOf = ({ outcome, invokedAtMicros, returnedAtMicros }: OperationRecord): Micros =>
    (outcome === 'open' ? view.nowMicros : returnedAtMicros) - invokedAtMicros;
  const slow = view.history.operations.find(
    (record) => record.invokedAtMicros >= Math.max(sinceMicros, STARTUP_MICROS) && durationOf(record) > boundMicros,
  );
  return (
    slow &&
    `${slow.operation.f} ${slow.operation.path} by ${view.nameOf(slow.client)} took ${formatMicros(durationOf(slow))}`
  );
}
