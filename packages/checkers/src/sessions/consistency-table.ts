/**
 * Determines which consistency models a register history satisfies, from linearizability down to the session
 * guarantees. Finds a small counterexample (a witness) for each model that doesn't hold.
 */
import { describeOperation, describeValue } from '../history/describe-operation.ts';
import { byInvocation, type Operation } from '../history/operation.ts';
import type { Specification } from '../models/specification.ts';
import { checkHistory } from '../registers/check-registers.ts';
import { nodesOfCycle, type OrderEdge } from '../transactions/order-graph.ts';
import { MAX_VIEWED_OPERATIONS, viewCycle } from './client-views.ts';
import { searchSequentialOrder } from './sequential-search.ts';
import { guaranteeCycle } from './session-guarantees.ts';
import { INITIAL, sessionHistory, type SessionHistory } from './session-history.ts';

export const SESSION_MODELS = [
  'linearizable',
  'sequential',
  'causal',
  'PRAM',
  'writes follow reads',
  'monotonic writes',
  'monotonic reads',
  'read your writes',
] as const;
/** A consistency model for registers, such as `sequential`. */
export type SessionModel = (typeof SESSION_MODELS)[number];

export interface SessionModelVerdict {
  readonly model: SessionModel;
  readonly holds: 'yes' | 'no' | 'unknown';
  /** If the model doesn't hold, a few operations that are enough to violate it. */
  readonly witness?: readonly Operation[];
  /** Why the model doesn't hold, or why the check was inconclusive. */
  readonly explanation?: string;
}

export interface ConsistencyTableOptions {
  /** Maximum number of steps per search. Default: 1,000,000. */
  readonly maxSteps?: number;
}

/** The largest counterexample that is worth shrinking one operation at a time. */
const MAX_REDUCED_OPERATIONS = 150;

type ModelFinding = Omit<SessionModelVerdict, 'model'> & {
  /** A cycle of ordering constraints that proves the violation. `findWitness` shrinks it to a counterexample. */
  readonly cycle?: readonly OrderEdge[];
  readonly history?: SessionHistory;
};

/**
 * Reports which consistency models a history satisfies. Works with `register`, `casRegister` and `keyValue`.
 *
 * @example
 * import { consistencyTable, keyValue, type Operation } from 'barksim/protocols';
 *
 * const check = (operations: Operation[]) => consistencyTable(operations, keyValue());
 */
export function consistencyTable(
  operations: readonly Operation[],
  specification: Specification,
  { maxSteps = 1_000_000 }: ConsistencyTableOptions = {},
): SessionModelVerdict[] {
  const verdicts: SessionModelVerdict[] = [];
  for (const model of SESSION_MODELS) {
    if (verdicts.some((stronger) => stronger.holds === 'yes' && implies(stronger.model, model))) {
      verdicts.push({ model, holds: 'yes' });
      continue;
    }
    const judge = (history: readonly Operation[]): ModelFinding => judgeModel(history, specification, model, maxSteps);
    const finding = judge(operations);
    const needsWitness = finding.holds === 'no' && finding.witness === undefined;
    verdicts.push({ model, ...(needsWitness ? findWitness(operations, finding, judge) : finding) });
  }
  return verdicts;
}

/** Whether `stronger` implies `model`. `stronger` must come before `model` in SESSION_MODELS. */
function implies(stronger: SessionModel, model: SessionModel): boolean {
  if (stronger === 'PRAM') return model !== 'writes follow reads';
  return stronger === 'linearizable' || stronger === 'sequential' || stronger === 'causal';
}

function judgeModel(
  operations: readonly Operation[],
  specification: Specification,
  model: SessionModel,
  maxSteps: number,
): ModelFinding {
  if (model === 'linearizable') {
    const verdict = checkHistory(operations, specification, { maxSteps });
    if (verdict.verdict === 'ok') return { holds: 'yes' };
    if (verdict.verdict === 'unknown') return { holds: 'unknown', explanation: verdict.reason };
    return { holds: 'no', witness: verdict.witness, explanation: verdict.explanation };
  }
  const history = sessionHistory(operations, specification.initial);
  if (typeof history === 'string') {
    return model === 'sequential'
      ? judgeSequential(operations, specification, maxSteps)
      : { holds: 'unknown', explanation: history };
  }
  const { unexplainedRead } = history;
  if (unexplainedRead !== undefined) {
    const explanation = `${describeOperation(unexplainedRead)} returned a value that was never written.`;
    return { holds: 'no', witness: [unexplainedRead], explanation };
  }
  const isLarge = history.nodes.length > MAX_VIEWED_OPERATIONS;
  switch (model) {
    case 'sequential': {
      // A cycle that rules out causal memory is easier to explain than the result of a search.
      const cycle = isLarge ? undefined : viewCycle(history, 'causal');
      return cycle === undefined ? judgeSequential(operations, specification, maxSteps) : ofCycle(cycle, history);
    }
    case 'causal':
    case 'PRAM':
      if (isLarge)
        return { holds: 'unknown', explanation: `the history has more than ${MAX_VIEWED_OPERATIONS} operations` };
      return ofCycle(viewCycle(history, model), history);
    default:
      return ofCycle(guaranteeCycle(history, model), history);
  }
}

function judgeSequential(
  operations: readonly Operation[],
  specification: Specification,
  maxSteps: number,
): ModelFinding {
  const outcome = searchSequentialOrder(operations, specification, maxSteps);
  if (outcome === 'out-of-steps')
    return { holds: 'unknown', explanation: `the search for an order took more than ${maxSteps} steps` };
  return { holds: outcome === 'found' ? 'yes' : 'no' };
}

function ofCycle(cycle: readonly OrderEdge[] | undefined, history: SessionHistory): ModelFinding {
  return cycle === undefined ? { holds: 'yes' } : { holds: 'no', cycle, history };
}

/** Shrinks a history to a small counterexample, first dropping the operations outside any cycle that was found. */
function findWitness(
  operations: readonly Operation[],
  first: ModelFinding,
  judge: (history: readonly Operation[]) => ModelFinding,
): Omit<SessionModelVerdict, 'model'> {
  let witness = operations.toSorted(byInvocation);
  let finding = first;
  const reduceTo = (fewer: Operation[]): boolean => {
    const reduced = judge(fewer);
    // A witness here means that we removed a write that some read saw, which is a different violation.
    if (reduced.holds !== 'no' || reduced.witness !== undefined) return false;
    witness = fewer;
    finding = reduced;
    return true;
  };
  if (finding.cycle !== undefined) {
    const involved = operationsOf(finding.history!, finding.cycle);
    reduceTo(witness.filter((operation) => involved.has(operation)));
  }
  for (let hasShrunk = witness.length <= MAX_REDUCED_OPERATIONS; hasShrunk;) {
    hasShrunk = false;
    for (const operation of witness.toReversed())
      if (reduceTo(witness.filter((other) => other !== operation))) hasShrunk = true;
  }
  return { holds: 'no', witness, explanation: explain(witness, finding) };
}

/** The operations in the cycle, and the writes that its reads saw. */
function operationsOf({ nodes }: SessionHistory, cycle: readonly OrderEdge[]): Set<Operation> {
  const involved = nodesOfCycle(cycle).map((node) => nodes[node]!);
  const writes = involved.filter(({ isWrite }) => !isWrite).map(({ from }) => nodes[from]!);
  return new Set([...involved, ...writes].flatMap(({ operation }) => operation ?? []));
}

function explain(witness: readonly Operation[], { cycle, history }: ModelFinding): string {
  const described = `Operations: ${witness.map((each) => describeOperation(each)).join('; ')}.`;
  if (cycle === undefined)
    return `No interleaving of the clients' operations explains the results of all reads. ${described}`;
  const label = (node: number): string =>
    node === INITIAL ? 'the initial value' : `op${history!.nodes[node]!.operation!.id}`;
  const reasonOf = ({ from, to, kind, reader }: OrderEdge): string => {
    switch (kind) {
      case 'reads':
        return `${label(to)} read its value`;
      case 'overwritten':
        return `${label(reader!)} saw both and read ${describeValue(history!.nodes[to]!.operation?.value)}`;
      case 'not-yet':
        return `${label(from)} did not see it`;
      default:
        return from === INITIAL ? 'it is the initial value' : 'same client';
    }
  };
  const edges = cycle.map((edge) => `${label(edge.from)} before ${label(edge.to)} (${reasonOf(edge)})`);
  return `The results require a cyclic order: ${edges.join('; ')}. ${described}`;
}
