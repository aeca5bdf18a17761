/**
 * Checks that the history of the register store is linearizable (Herlihy and Wing, 1990), and that operations complete
 * once faults have ended.
 */
import { formatMicros } from '@barksim/authoring';
import {
  contradictionOf,
  type Deadline,
  type ObserverFactory,
  type OperationRecord,
} from '@barksim/authoring/observers';
import { checkPrefixes, keyValue, type Operation } from '@barksim/checkers';
import type { RegisterSettings } from './settings.ts';

export const LINEARIZABLE = 'register/linearizable';
export const PROGRESS = 'register/progress';

/** Number of search steps after which the verdict is `unknown`. */
const MAX_SEARCH_STEPS = 1_000_000;

export const registerObserver: ObserverFactory = (view, report) => ({
  afterEvent: () => {},
  atTheEnd() {
    const operations = view.history.operations.filter(({ outcome }) => outcome !== 'failed').map(operationOf);
    const verdict = checkPrefixes(operations, keyValue(), { maxSteps: MAX_SEARCH_STEPS });
    if (verdict.verdict === 'unknown') report.inconclusive(LINEARIZABLE, verdict.reason);
    if (verdict.verdict !== 'violation') return;
    const nodes = [...new Set(verdict.witness.map(({ client }) => client as number))];
    report.violation(
      LINEARIZABLE,
      `the operations on register ${verdict.key} are linearizable`,
      verdict.explanation,
      nodes,
      contradictionOf(view.history, verdict.blocked, verdict.witness),
    );
  },
  save: () => null,
  load: () => {},
});

function operationOf({
  id,
  client,
  operation,
  invokedOrder,
  outcome,
  result,
  returnedOrder,
}: OperationRecord): Operation {
  return { ...operation, id, client, result, invokedOrder, returnedOrder: outcome === 'ok' ? returnedOrder : Infinity };
}

export function registerDeadlines({ quietFromMicros, progressBoundMicros }: RegisterSettings): Deadline[] {
  return [
    {
      property: PROGRESS,
      atMicros: quietFromMicros + progressBoundMicros - 1,
      expected: `operations within ${formatMicros(progressBoundMicros / 2)} after the last fault succeed`,
      check(view) {
        const lastMicros = quietFromMicros + progressBoundMicros / 2;
        const late = view.history.operations.find(
          ({ invokedAtMicros, outcome }) =>
            invokedAtMicros > quietFromMicros && invokedAtMicros < lastMicros && outcome !== 'ok',
        );
        return late === undefined
          ? undefined
          : `operation ${late.id} of ${view.nameOf(late.client)} is ${late.outcome}`;
      },
    },
  ];
}
