/**
 * Follows a value through a run: who stores it, who confirms it, and who loses or overwrites it. A missing value has no
 * last writer, so no walk back from the violation would find these facts.
 */
import { lookUp, type StatePath } from '@barksim/sim-core/internal';
import { isSameValue } from '../../model/short-texts.ts';
import { partsOf } from '../../rendering/short-values.ts';
import { findErasure, isWrite, touchSameData } from '../facts/accesses.ts';
import {
  callOf,
  hasFailed,
  isCall,
  isFileCall,
  isNetworkCall,
  isUncaught,
  type Fact,
  type Series,
  type StepFact,
  type Trail,
} from '../facts/facts.ts';
import type { Steps } from '../facts/steps.ts';
import { carries, isIdentifier, sends, valuesBegunBy, wordsIn } from '../facts/values.ts';

/** Smaller numbers, such as indexes and terms, are all over a state. */
const MIN_NUMBER = 1_000;

export interface Life {
  readonly value: unknown;
  readonly trails: readonly Trail[];
  /** The steps that put something else in its place. */
  readonly rivals: readonly StepFact[];
  /** Whether one of the violation's operations has written or read the value. */
  readonly isWritten: boolean;
  /** The steps after which a node lacks the value for good, although no client has replaced it. */
  readonly losses: readonly StepFact[];
  /** Whether no node has the value any more. */
  readonly isLost: boolean;
}

/** A step in the life of a value. */
interface Move extends NonNullable<Trail['role']> {
  readonly step: StepFact;
  readonly path: StatePath;
}

/** Follows an identifier through calls, rows, keys, files and log lines. */
export function followInCalls(facts: readonly Fact[], value: string): Series[] {
  const carriers = facts.filter((fact) => carries(fact, value)).reverse();
  const calls = carriers.filter((fact) => callOf(fact) !== undefined || fact.kind === 'statement');
  const sent = calls.filter((fact) => !isFileCall(fact));
  const saved = calls.filter(isCall).find(({ call }) => call.file?.action === 'write');
  const erasure = saved === undefined ? [] : findErasure(facts, saved);
  const writes = sent.filter((fact) => isWrite(fact));
  const overwrite = findOverwrite(facts, writes, value);
  // A reply may hand out another value for this one, such as a lease's token.
  const tokens = writes.filter(isCall).flatMap((fact) => valuesBegunBy(fact, facts));
  return [
    writes,
    sent.filter((fact) => !writes.includes(fact)).slice(0, 1),
    facts.filter((fact) => isNetworkCall(fact) && tokens.some((token) => sends(fact, token))).reverse(),
    carriers.filter((fact) => fact.kind === 'life'),
    carriers.filter((fact) => 'pattern' in fact && isIdentifier(value)).reverse(),
    ...(erasure.length === 0 ? [] : [saved!, ...erasure].map((fact) => [fact])),
    overwrite === undefined ? [] : [overwrite],
    // If no call shows an identifier, a step or the output is its only trace.
    sent.length === 0 && isIdentifier(value) ? carriers.filter((fact) => !isUncaught(fact)).slice(0, 1) : [],
  ];
}

/** Returns the next write of the key that has got the value last, if a later read of that key lacks the value. */
function findOverwrite(facts: readonly Fact[], writes: readonly Fact[], value: string): Fact | undefined {
  const stored = writes.find((fact) => !hasFailed(fact) && sends(fact, value));
  if (stored === undefined || !isIdentifier(value)) return undefined;
  const later = facts.filter((fact) => fact.at.order > stored.at.order && touchSameData(stored, fact));
  const since = later.slice(later.findLastIndex((fact) => carries(fact, value)) + 1);
  return since.some((fact) => !isWrite(fact)) ? since.find((fact) => isWrite(fact) && !hasFailed(fact)) : undefined;
}

/** Follows the values of a violation through the states of nodes, and through the messages to black boxes. */
export function followInSteps(steps: Steps, reported: readonly string[], suspects: readonly string[]): Life[] {
  const { wanted, written } = findWrittenValues(steps);
  if (wanted.length > 0) return [...new Set(wanted)].map((value) => followWritten(steps, value, written));
  const named = reported.filter(isIdentifier).map((value) => followOther(steps, value, true));
  return [...named, ...findDropped(steps, suspects).map((value) => followOther(steps, value, false))];
}

/** `written` has the values of all operations. */
function followWritten(steps: Steps, value: unknown, written: readonly unknown[]): Life {
  const moves = findMoves(steps, value);
  const { evidence = 0 } = steps.model.violation!;
  const gains = moves.filter(({ action }) => action === 'stores');
  // A client may retry, so the copies that count are those at the time of its confirmation.
  const stores = onePerNode([...gains.filter(({ step }) => step.at.eventIndex <= evidence).reverse(), ...gains]);
  const losses = lastLossesIn(moves);
  const unasked = losses.filter((move) => !isReplaced(move, written)).map(({ step }) => step);
  const rivals = findRivals(steps, stores, value);
  return {
    trails: [
      // A loss after another value has taken its place is only a consequence.
      ...losses.map((move) => ({
        ...trailOf(steps, move, true),
        distance: rivals.some(({ step }) => step.at.order < move.step.at.order) ? 3 : 0,
      })),
      ...[...stores, ...rivals].map((move) => trailOf(steps, move, true)),
      ...onePerNode(moves.filter(({ action }) => action === 'loses')).map((move) => trailOf(steps, move, false)),
      ...findRoute(steps, value),
    ],
    value,
    isWritten: true,
    losses: unasked,
    rivals: rivals.map(({ step }) => step),
    isLost: unasked.length > 0 && losses.length === stores.length,
  };
}

/** Follows a value that no operation has written. If it names a node, as an address does, that node's restart counts. */
function followOther(steps: Steps, value: string, showsStores: boolean): Life {
  const moves = findMoves(steps, value);
  const losses = lastLossesIn(moves);
  const boots = steps.all.filter(({ node, change }) => change.hasBooted && wordsIn(value).includes(node));
  return {
    trails: [
      ...losses.map((move) => trailOf(steps, move, true)),
      ...(showsStores ? onePerNode(moves) : []).map((move) => trailOf(steps, move, false)),
      ...boots.slice(-1).map((boot) => ({ facts: [boot], isEssential: true })),
    ],
    value,
    rivals: [],
    isWritten: false,
    losses: losses.map(({ step }) => step),
    isLost: false,
  };
}

/** Returns the losses that their nodes never make up for, the latest first. */
function lastLossesIn(moves: readonly Move[]): Move[] {
  return onePerNode(moves.toReversed()).filter(({ action }) => action === 'loses');
}

/** `wanted` has the values of the violation's operations that only one operation has written. */
function findWrittenValues({ narration, model }: Steps): Record<'wanted' | 'written', unknown[]> {
  const { eventIndex, evidence } = model.violation!;
  const lines = narration.events.flatMap((event) => event.lines);
  const started: any[] = lines.filter(({ kind }) => kind === 'invoke').map(({ data }) => data);
  const byOperation = new Map(started.map(({ id, operation }) => [id, leavesOf(operation?.value)]));
  const written = [...byOperation.values()].flat();
  const returns = lines.filter(({ kind }) => kind === 'return');
  const ended = returns.filter(({ type, i }) => type === 'ok' && (i === eventIndex || i === evidence));
  // A read that returns many values is not about any one of them.
  const values = ended.flatMap(({ data }: any) => [...(byOperation.get(data.id) ?? []), data.result]);
  const isUnique = (value: unknown): boolean =>
    (typeof value === 'string' || Number(value) >= MIN_NUMBER) && written.filter((each) => each === value).length === 1;
  return { wanted: values.filter(isUnique), written };
}

/** Returns the identifiers that a suspect once had and now lacks, although another node still has them. */
function findDropped({ all, narration }: Steps, suspects: readonly string[]): string[] {
  const { states } = narration.ending;
  const held = new Set(leavesOf([...states.values()]).filter((leaf) => typeof leaf === 'string' && isIdentifier(leaf)));
  if (held.size === 0) return [];
  return suspects.flatMap((node) => {
    const own = new Set(leavesOf(states.get(node)));
    const earlier = leavesOf(all.filter((step) => step.node === node).map(({ change }) => change.before));
    return earlier
      .filter((leaf) => held.has(leaf) && !own.has(leaf))
      .slice(-1)
      .map(String);
  });
}

function findMoves(steps: Steps, wanted: unknown): Move[] {
  // The states of a node share their unchanged parts.
  const paths = new WeakMap<object, StatePath | undefined>();
  const pathIn = (value: unknown): StatePath | undefined => {
    if (typeof value !== 'object' || value === null) return value === wanted ? [] : undefined;
    if (!paths.has(value)) {
      paths.set(value, undefined);
      const found = partsOf(value).find(([, part]) => pathIn(part) !== undefined);
      paths.set(value, found && [found[0] as string, ...pathIn(found[1])!]);
    }
    return paths.get(value);
  };
  return steps.all.flatMap((step) => {
    const { before, after } = step.change;
    // A client keeps its own request, which is no copy of the value.
    if (before === after || !steps.showStateOf(step.node) || steps.isClient(step.node)) return [];
    const old = pathIn(before);
    const now = pathIn(after);
    if ((old === undefined) === (now === undefined)) return [];
    return { step, path: (now ?? old)!, action: now === undefined ? 'loses' : 'stores', value: wanted };
  });
}

/** Returns a step, and then the earlier changes of the same place. */
function trailOf(steps: Steps, { step, path, ...role }: Move, isEssential: boolean): Trail {
  const origin = step.at.eventIndex;
  return { facts: [step, ...steps.changesOf(step.node, path, origin).facts], path, origin, isEssential, role };
}

/** Keeps the first move of each node. */
function onePerNode(moves: readonly Move[]): Move[] {
  return moves.filter((move) => move === moves.find(({ step }) => step.node === move.step.node));
}

/** If the value has a numbered place, such as `log[7]`, returns the first step that puts something else there. */
function findRivals(steps: Steps, stores: readonly Move[], value: unknown): Move[] {
  return stores.flatMap(({ path: whole, step: store }) => {
    const path = whole.slice(0, whole.findIndex((key) => Number.isInteger(Number(key))) + 1);
    if (path.length === 0) return [];
    const contentIn = (state: unknown): unknown => (lookUp(state, path) as { readonly value?: unknown }).value;
    const changes = steps.all.filter(({ change }) => !isSameValue(contentIn(change.before), contentIn(change.after)));
    const others = changes.filter(({ change }) => !leavesOf(contentIn(change.after)).includes(value));
    const later = others.filter(({ at }) => at.order > store.at.order);
    const fills = ({ change }: StepFact): boolean => contentIn(change.after) !== undefined;
    // A table of work in progress drops an entry in the step that confirms it.
    const end = later.find(({ node }) => node === store.node);
    if (end && !fills(end) && steps.answersTo(steps.in(steps.model.violation!.evidence)).includes(end)) return [];
    const rival = later.find(fills) ?? others.findLast((step) => step.node !== store.node && fills(step));
    return rival === undefined ? [] : { step: rival, path, action: 'takes the place of', value };
  });
}

function isReplaced({ step, path }: Move, written: readonly unknown[]): boolean {
  const successor = lookUp(step.change.after, path);
  return successor.found && written.includes(successor.value);
}

/**
 * A black box has a value from its arrival until its next restart. Returns those restarts, the steps that send the value
 * to one that lacks it, and of the lost messages the first on each link.
 */
function findRoute({ all, narration, model }: Steps, value: unknown): Trail[] {
  const trails: Trail[] = [];
  const holders = new Set<string>();
  const lossyLinks = new Set<string>();
  for (const step of all) {
    if (step.change.hasBooted && holders.delete(step.node)) trails.push({ facts: [step], isEssential: true });
    for (const message of narration.fates.sentBy(step.at.eventIndex)) {
      const { from, to, data } = message.line;
      if (!model.nodes.blackBoxes.includes(to!) || holders.has(to!) || !leavesOf(data).includes(value)) continue;
      const hasArrived = message.arrivals.length > 0;
      if (hasArrived || !lossyLinks.has(`${from} ${to}`)) trails.push({ facts: [step], message, isEssential: true });
      if (hasArrived) holders.add(to!);
      else lossyLinks.add(`${from} ${to}`);
    }
  }
  return trails;
}

/** Visits a shared object only once. */
function leavesOf(value: unknown, visited = new Set<object>()): unknown[] {
  if (typeof value !== 'object' || value === null) return [value];
  if (visited.has(value)) return [];
  visited.add(value);
  return partsOf(value).flatMap(([, part]) => leavesOf(part, visited));
}
