/**
 * Charts a history that was checked for linearizability, showing a legal order and the state after each operation. If
 * there is a violation, the order stops at the blocked operation: the first one whose result can't be explained.
 */
import { count, describeCall, describeOperation, describeValue } from '../history/describe-operation.ts';
import type { Operation, OperationId } from '../history/operation.ts';
import { InternedModel } from '../linearizability/interned-model.ts';
import { LinearizationSearch } from '../linearizability/linearization-search.ts';
import type { Specification } from '../models/specification.ts';
import type { BarRole, ChartBar, HistoryChart } from './history-chart.ts';

const MAX_STEPS = 2_000_000;
const MAX_BARS = 400;
/** How many operations to show after the first impossible result. */
const MAX_LATER = 8;

/** Charts one independent part of a history. `part` must be sorted by invocation. */
export function linearizabilityLanes(
  part: readonly Operation[],
  specification: Specification,
  witness: readonly Operation[],
): HistoryChart {
  const describeState = specification.describeState ?? describeValue;
  const model = new InternedModel(specification);
  const search = new LinearizationSearch();
  model.load(part);
  const outcome = search.find(model, model.stateOf(specification.initial), MAX_STEPS);
  const blocked = outcome === 'none' ? part[search.blockedOperation] : undefined;
  const statesMet = outcome === 'none' ? search.statesMet.map((state) => describeState(model.valueOf(state))) : [];
  const notes: string[] = [];
  if (outcome === 'out-of-steps') notes.push('No legal order is shown because the search took too many steps.');

  const orderable = blocked === undefined ? part : openPrefixWithout(part, blocked);
  model.load(orderable);
  let state = model.stateOf(specification.initial);
  const order = search.decide(model, state, MAX_STEPS) === 'found' ? search.foundOrder() : [];
  const placed = new Map<OperationId, Pick<ChartBar, 'place' | 'stateBefore' | 'stateAfter'>>();
  for (const [index, operation] of order.entries()) {
    const after = model.step(state, operation);
    placed.set(orderable[operation]!.id, {
      place: index + 1,
      stateBefore: describeState(model.valueOf(state)),
      stateAfter: describeState(model.valueOf(after)),
    });
    state = after;
  }

  const shown = nearestTo(blocked, part);
  if (shown.length < part.length) notes.push(`The chart leaves out ${count(part.length - shown.length, 'operation')}.`);
  const lanes = [...Map.groupBy(shown, ({ client }) => client)].map(([client, operations]) => ({
    name: `client ${client}`,
    bars: operations.map((operation): ChartBar => ({
      id: operation.id,
      label: describeCall(operation),
      text: describeOperation(operation),
      from: operation.invokedOrder,
      to: operation.returnedOrder,
      role: roleOf(operation, blocked, placed.has(operation.id)),
      isWitness: witness.includes(operation),
      ...placed.get(operation.id),
    })),
  }));
  return { lanes, statesMet, notes };
}

/** The other operations that were called before `blocked` returned. Any that were still running become pending. */
function openPrefixWithout(part: readonly Operation[], blocked: Operation): Operation[] {
  return part
    .filter((operation) => operation !== blocked && operation.invokedOrder <= blocked.returnedOrder)
    .map((operation) =>
      operation.returnedOrder < blocked.returnedOrder ? operation : { ...operation, returnedOrder: Infinity },
    );
}

/** Selects the operations to chart: those around the first impossible result (`blocked`), or else the last ones. */
function nearestTo(blocked: Operation | undefined, part: readonly Operation[]): readonly Operation[] {
  const later = blocked === undefined ? -1 : part.findIndex(({ invokedOrder }) => invokedOrder > blocked.returnedOrder);
  const relevant = later < 0 ? part : part.slice(0, later + MAX_LATER);
  if (relevant.length <= MAX_BARS) return relevant;
  const middle = blocked === undefined ? relevant.length - 1 : relevant.indexOf(blocked);
  const begin = Math.max(0, Math.min(middle - Math.floor((MAX_BARS * 3) / 4), relevant.length - MAX_BARS));
  return relevant.slice(begin, begin + MAX_BARS);
}

function roleOf(operation: Operation, blocked: Operation | undefined, isPlaced: boolean): BarRole {
  if (operation === blocked) return 'blocked';
  if (isPlaced) return 'ordered';
  return blocked !== undefined && operation.invokedOrder > blocked.returnedOrder ? 'later' : 'open';
}
