/** Turns a property into a check that runs either at a specific time (a `Deadline`) or after events (an `Observer`). */
import {
  ContractError,
  formatMicros,
  type Deadline,
  type Micros,
  type NodeId,
  type Observer,
  type Reporter,
  type WorldView,
} from '@barksim/sim-core';
import type { NodeView } from '../node-view.ts';
import { defineCheck, type Check, type CheckedRun, type Checker } from './check.ts';
import { checkHarms, ignoreEvent } from './observers.ts';
import type { Finding, Moment, Property, RunFacts } from './property.ts';

/** A history is rechecked each time it grows by this factor, which in total costs about as much as five full checks. */
const EARLY_CHECK_GROWTH = 1.25;

const HALF_UPDATED =
  "barksim can't tell whether that's a bug, because the condition has read the state of a node that a fault stopped " +
  'mid-handler, or may have kept some of it in `memory`. To get a verdict, skip the nodes whose `isUp` is false';

export function checkOf(property: Property): Check {
  return defineCheck(() => checkerOf(property));
}

export function checkerOf(property: Property): Checker {
  const { name, harm, isChecked } = property;
  const names = {
    propertyNames: [name],
    ...(property.isReadyMade === true && { cacheKey: `${name}: ${property.expected}` }),
    ...(property.needsClock === true && { needsClock: true }),
    countedAs: property.countedAs,
    historyUse: property.historyUse,
    countAs: (countedAs: string) => checkerOf({ ...property, countedAs }),
    ...(harm !== undefined && { harms: checkHarms({ [name]: harm }) }),
  };
  if (isChecked === 'always' || isChecked === 'at the end')
    return { ...names, observe: (view, report, run) => observe(run.watch(property), view, report, run) };
  return { ...names, waits: isChecked === 'eventually', deadline: (run) => deadlineOf(run.watch(property), run) };
}

function deadlineOf(property: Property, { cluster, facts }: CheckedRun): Deadline {
  const { name, countedAs, expected = name, about, isChecked } = property;
  const gracePeriod = isChecked === 'eventually' ? facts.gracePeriod : undefined;
  const momentOf = (view: WorldView): Moment => ({ node: undefined, history: view.history, memory: new Map(), view });
  return {
    property: name,
    countedAs,
    atMicros: timeOf(property, facts),
    expected,
    ...(about && { about }),
    ...(gracePeriod && { gracePeriod }),
    applies: (view) => property.applies?.(momentOf(view), facts) ?? true,
    check: (view) => property.check(cluster.view(view), momentOf(view), facts)?.seen,
  };
}

function timeOf({ name, isChecked }: Property, run: RunFacts): Micros {
  // Fixed times aren't validated, because the shrinker may legitimately end the run before them.
  if (typeof isChecked === 'number') return isChecked;
  const { gracePeriod, faultsEndMicros, durationMicros } = run;
  if (typeof isChecked !== 'function')
    return Math.min(
      durationMicros,
      gracePeriod?.isExplicit === true ? faultsEndMicros + gracePeriod.limitMicros : Infinity,
    );
  const atMicros = isChecked(run);
  if (atMicros <= durationMicros) return atMicros;
  throw new ContractError(
    `'${name}' is checked at ${formatMicros(atMicros)}, after the end of the run at ${formatMicros(durationMicros)}: ` +
      'set a longer `duration` or an earlier `faults.until`',
  );
}

function observe(property: Property, view: WorldView, report: Reporter, { cluster, facts }: CheckedRun): Observer {
  const { name, countedAs = name, expected = name, isChecked } = property;
  const { history } = view;
  /** Whether the current call, or its `memory`, may depend on a state that a fault has left half updated. */
  let isInDoubt = false;
  let hasGivenUp = false;
  const groups = cluster.view(view, isChecked === 'always' ? () => (isInDoubt = true) : undefined);
  const nodes = new Map<NodeId, NodeView>(
    Object.values(groups)
      .flat()
      .map((node) => [node.id, node]),
  );
  let memory = new Map<unknown, unknown>();
  let count = 0;

  function check(node: NodeId): void {
    const moment = { node: nodes.get(node), history, memory, view };
    isInDoubt &&= memory.size > 0;
    let finding: Finding | undefined;
    try {
      if (property.applies?.(moment, facts) === false) return;
      finding = property.check(groups, moment, facts);
    } catch (error) {
      if (!isInDoubt) throw error;
      finding = { seen: String(error) };
    }
    count += 1;
    if (finding === undefined) return;
    if (isInDoubt) return giveUp(finding);
    if (finding.isUndecided === true) report.inconclusive(name, finding.seen);
    else report.violation(name, expected, finding.seen, nodesOf(finding), finding);
  }

  function giveUp({ seen }: Finding): void {
    if (!hasGivenUp) report.inconclusive(name, `${seen}. ${HALF_UPDATED}`);
    hasGivenUp = true;
  }

  /** Returns the nodes involved in a failed check. Defaults to the nodes named in its message. */
  function nodesOf({ seen, nodes: given }: Finding): readonly NodeId[] {
    if (given !== undefined) return given;
    const words = new Set(seen.split(/[^\w-]+/));
    return [...nodes.values()].filter((node) => words.has(node.name)).map(({ id }) => id);
  }

  let nextEndedCount = 1;

  /** Ends the run early if the history is already invalid. Only checks while no operation is in progress. */
  function checkEarly(): void {
    // A user's model may need an operation's result to explain the others.
    const isAnyInProgress = history.endedCount < history.operations.length;
    if (isAnyInProgress || history.endedCount < nextEndedCount) return;
    const moment = { node: undefined, history, memory, view };
    const finding = property.applies?.(moment, facts) === false ? undefined : property.check(groups, moment, facts);
    nextEndedCount = finding === undefined ? history.endedCount * EARLY_CHECK_GROWTH : Infinity;
    if (finding !== undefined && finding.isUndecided !== true) check(-1);
  }

  // State machines skip early checks: finishing the run is cheaper, and checkpoints would have to save
  // `nextEndedCount`.
  const checksEarly = property.isPrefixClosed === true && cluster.nodeKinds.some(({ canCheckpoint }) => !canCheckpoint);
  const untilTheEnd = { afterEvent: checksEarly ? checkEarly : ignoreEvent, atTheEnd: () => check(-1) };
  return {
    ...(isChecked === 'always' ? { afterEvent: check } : untilTheEnd),
    countChecks: () => ({ [countedAs]: count }),
    save: () => ({ memory, isInDoubt, hasGivenUp }),
    load(saved: { memory: typeof memory; isInDoubt: boolean; hasGivenUp: boolean }) {
      ({ memory, isInDoubt, hasGivenUp } = saved);
    },
  };
}
