/**
 * Follows a value through a run to find where it was stored, confirmed, lost or overwritten. Walking back from the
 * violation wouldn't find these events, because a missing value has no last writer.
 */
import type { StatePath } from '@barksim/sim-core/internal';
import { groupOf } from '../../model/state-fields.ts';
import { valueAt } from '../../model/value-history.ts';
import { isSameValue } from '../../rendering/short-texts.ts';
import { partsOf } from '../../rendering/short-values.ts';
import { findErasure, isWrite, touchSameData } from '../facts/accesses.ts';
import {
  callOf,
  essential,
  hasFailed,
  isCall,
  isFileCall,
  isNetworkCall,
  isUncaught,
  toTrail,
  type Fact,
  type Series,
  type StepFact,
  type Trail,
} from '../facts/facts.ts';
import type { Steps } from '../facts/steps.ts';
import { carries, isIdentifier, sends, valuesBegunBy, wordsIn } from '../facts/values.ts';

/** The smallest number to search for in node state. Smaller ones would match unrelated indexes and terms. */
const MIN_NUMBER = 1_000;
/** Maximum number of nodes whose copies of a value are shown. */
const MAX_COPIES = 3;
const MAX_VALUES = 2;

export interface Life {
  readonly trails: readonly Trail[];
  /** The restart in which the value's last copy disappeared. Undefined if a copy is left, or a handler removed it. */
  readonly lastLoss?: StepFact | undefined;
}

/** A step that stored, lost or otherwise affected a value. */
interface Move extends NonNullable<Trail['role']> {
  readonly step: StepFact;
  readonly path: StatePath;
}

const isLoss = ({ action }: Move): boolean => action === 'loses' || action === 'removes';

/** Follows an identifier through calls, rows, keys, files and log lines. */
export function followInCalls(facts: readonly Fact[], value: string): Series[] {
  const carriers = facts.filter((fact) => carries(fact, value)).reverse();
  const calls = carriers.filter((fact) => callOf(fact) !== undefined || fact.kind === 'statement');
  const sent = calls.filter((fact) => !isFileCall(fact));
  const saved = calls.filter(isCall).find(({ call }) => call.file?.action === 'write');
  const erasure = saved === undefined ? [] : findErasure(facts, saved);
  const writes = sent.filter((fact) => isWrite(fact));
  const overwrite = findOverwrite(facts, writes, value);
  // Also follow any value that the server returned in exchange for this one, such as a lease token.
  const tokens = writes.filter(isCall).flatMap((fact) => valuesBegunBy(fact, facts));
  return [
    writes,
    sent.filter((fact) => !writes.includes(fact)).slice(0, 1),
    facts.filter((fact) => isNetworkCall(fact) && tokens.some((token) => sends(fact, token))).reverse(),
    carriers.filter((fact) => fact.kind === 'life'),
    carriers.filter((fact) => 'pattern' in fact && isIdentifier(value)).reverse(),
    ...(erasure.length === 0 ? [] : [saved!, ...erasure].map((fact) => [fact])),
    overwrite === undefined ? [] : [overwrite],
    // If no call contains the identifier, fall back to the last fact that mentions it.
    sent.length === 0 && isIdentifier(value) ? carriers.filter((fact) => !isUncaught(fact)).slice(0, 1) : [],
  ];
}

/** Returns the write that replaced the value under its key, provided that a later read no longer saw the value. */
function findOverwrite(facts: readonly Fact[], writes: readonly Fact[], value: string): Fact | undefined {
  const stored = writes.find((fact) => !hasFailed(fact) && sends(fact, value));
  if (stored === undefined || !isIdentifier(value)) return undefined;
  const later = facts.filter((fact) => fact.at.order > stored.at.order && touchSameData(stored, fact));
  const since = later.slice(later.findLastIndex((fact) => carries(fact, value)) + 1);
  return since.some((fact) => !isWrite(fact)) ? since.find((fact) => isWrite(fact) && !hasFailed(fact)) : undefined;
}

/**
 * Explains a client's bad read by following the write that it missed, since the cause is usually near that write.
 * Returns undefined if the operations' values don't appear in any node's state or messages.
 */
export function followWrites(steps: Steps): Life | undefined {
  const { eventIndex, evidence } = steps.model.violation!;
  const { valuesAt, written } = readOperations(steps);
  const values = [...new Set([evidence, eventIndex, ...steps.returns].flatMap(valuesAt))].slice(0, MAX_VALUES);
  const lives = values.map((value) => findMoves(steps, value));
  const route = values.flatMap((value, at) => findRoute(steps, value, lives[at]!));
  if (lives.flat().length + route.length === 0) return undefined;
  const origin = evidence ?? eventIndex;
  const stores = lives.flatMap((moves) => storesAt(origin, moves));
  const ends = lives.flatMap(lastLossesIn).map((loss) => withOverwrite(loss, written));
  const rivals = stores.flatMap((store) => findRival(steps, store));
  const confirmations = steps.answersTo(steps.in(evidence));
  const answers = steps.answersTo(steps.in(eventIndex));
  const successors = [...rivals.map(({ step }) => step), ...answers];
  // If another entry replaced the value, only show replies that a server sent directly in response to a client.
  const news = answers.filter(({ event }) => rivals.length === 0 || steps.isClient(event.header.from!));
  const takeovers = [...successors, ...confirmations].flatMap((step) => steps.lastRoleChange(step));
  const context = [
    ...[...news, ...takeovers].map(essential),
    ...steps.returns.map((index) => toTrail(steps.in(index))),
  ];
  const [role] = valuesAt(evidence).map((value) => ({ action: 'confirms', value }) as const);
  const lostCopies = onePerNode(lives[0]!.filter(isLoss));
  return {
    trails: [
      ...confirmations.map((step) => ({ ...essential(step), role })),
      ...ends.slice(-MAX_VALUES * MAX_COPIES).map((move) => trailOf(steps, move)),
      ...[...stores, ...rivals].map((move) => ({ ...trailOf(steps, move), distance: values.indexOf(move.value) })),
      ...route,
      ...lostCopies.map(({ step, path }) => ({ facts: [step], path, origin: step.at.eventIndex })),
      ...context.map((trail) => ({ ...trail, distance: 1, origin })),
    ],
    lastLoss: findLastLoss(lives[0]!),
  };
}

/**
 * Finds where nodes stored and lost the ids that a violation mentions. If an id contains a node's name, as in `n2-17`,
 * the result also includes that node's last restart.
 */
export function followIdentifiers(steps: Steps, reported: readonly string[]): Life {
  // In a long list, most identifiers have nothing to do with the bug.
  const values = reported.length > MAX_VALUES ? [] : reported.filter(isIdentifier);
  const lives = values.map((value) => findMoves(steps, value));
  const stores = lives.flatMap((moves) => storesAt(0, moves));
  const losses = lives.flatMap(lastLossesIn);
  const shown = [...losses.slice(-MAX_COPIES), ...stores];
  const words = values.flatMap(wordsIn);
  const boots = steps.all.filter(({ node, change }) => change.hasBooted && words.includes(node));
  return {
    trails: [...shown.map((move) => trailOf(steps, move)), ...boots.slice(-1).map(essential)],
    lastLoss: findLastLoss(lives[0] ?? []),
  };
}

/**
 * Returns each node's last write of the value up to an event, or its first write if there is none by then. A retry can
 * store a value twice.
 */
function storesAt(eventIndex: number, moves: readonly Move[]): Move[] {
  const stores = moves.filter(({ action }) => action === 'stores');
  const earlier = stores.filter(({ step }) => step.at.eventIndex <= eventIndex);
  return onePerNode([...earlier.reverse(), ...stores]).slice(0, MAX_COPIES);
}

/** Returns the steps in which a node lost the value and never stored it again, newest first. */
function lastLossesIn(moves: readonly Move[]): Move[] {
  return onePerNode(moves.toReversed()).filter(isLoss);
}

function findLastLoss(moves: readonly Move[]): StepFact | undefined {
  const lasts = onePerNode(moves.toReversed());
  return lasts[0]?.action === 'loses' && lasts.every(isLoss) ? lasts[0].step : undefined;
}

/**
 * Collects the values that clients wrote. `valuesAt` finds the operation that ended in an event, and returns the values
 * that it read or wrote. It only returns values written exactly once, since others can't be traced to one write.
 */
function readOperations({ narration }: Steps) {
  const lines = narration.events.flatMap((event) => event.lines);
  const started: any[] = lines.filter(({ kind }) => kind === 'invoke').map(({ data }) => data);
  const byOperation = new Map(started.map(({ id, operation }) => [id, leavesOf(writtenBy(operation))]));
  const written = [...byOperation.values()].flat().filter((value) => value !== undefined);
  const isUnique = (value: unknown): boolean =>
    (typeof value === 'string' || Number(value) >= MIN_NUMBER) && written.filter((each) => each === value).length === 1;
  const valuesAt = (eventIndex: number | undefined): unknown[] => {
    const ended = lines.filter(({ i, kind, type }) => i === eventIndex && kind === 'return' && type === 'ok');
    // Don't unpack the result: a read that returns many values isn't about any one of them.
    return ended.flatMap(({ data }: any) => [...(byOperation.get(data.id) ?? []), data.result]).filter(isUnique);
  };
  return { valuesAt, written };
}

/** Returns what an operation writes. A transaction's steps also name their action and key, which aren't values. */
function writtenBy(operation: { readonly f?: unknown; readonly value?: unknown } | undefined): unknown {
  const { f, value } = operation ?? {};
  return f === 'txn' && Array.isArray(value) ? value.map((step) => step?.[2]) : value;
}

function findMoves(steps: Steps, wanted: unknown): Move[] {
  // Cache by object, because successive states share their unchanged parts.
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
  const moves = steps.all.flatMap((step): Move[] => {
    const { before, after, hasBooted } = step.change;
    // Skip clients, because a client's record of its own request isn't a stored copy.
    if (before === after || !steps.showsState(step.node) || steps.isClient(step.node)) return [];
    const old = pathIn(before);
    const now = pathIn(after);
    if ((old === undefined) === (now === undefined)) return [];
    const removal = hasBooted ? 'loses' : 'removes';
    return [{ step, path: (now ?? old)!, action: now === undefined ? removal : 'stores', value: wanted }];
  });
  return withoutRequests(steps, moves);
}

/** Omits the copies that a node only held until it replied to the node that sent them, as a proxy does. */
function withoutRequests({ all, narration: { fates } }: Steps, moves: readonly Move[]): Move[] {
  const held = moves.flatMap((store, at) => {
    const { node, event } = store.step;
    const next = moves.slice(at + 1).find(({ step }) => step.node === node);
    if (next?.action !== 'removes') return [];
    const isReply = (step: StepFact): boolean =>
      step.node === node &&
      step.at.eventIndex >= event.index &&
      fates.sentBy(step.at.eventIndex).some(({ line }) => line.to === event.header.from);
    return all.find(isReply) === next.step ? [store, next] : [];
  });
  return moves.filter((move) => !held.includes(move));
}

/** Returns the event that stored or lost a value, followed by earlier changes to the same state path. */
function trailOf(steps: Steps, { step, path, ...role }: Move): Trail {
  const earlier = steps.changesOf(step.node, path, step.at.eventIndex).facts;
  return { ...essential(step), facts: [step, ...earlier], path, role };
}

function onePerNode(moves: readonly Move[]): Move[] {
  const firsts = new Map(moves.toReversed().map((move) => [move.step.node, move]));
  return moves.filter((move) => firsts.get(move.step.node) === move);
}

/**
 * For a value in a log, returns the next step that put another entry at the same index. Falls back to the previous such
 * step.
 */
function findRival({ all, narration }: Steps, { path: whole, step: store, value }: Move): Move[] {
  const log = narration.fields.at(store.node, whole);
  if (log?.kind !== 'log') return [];
  const path = whole.slice(0, log.path.length + 1);
  const rivals = all.filter(({ node, change }) => {
    const entry = groupOf(node) === groupOf(store.node) ? valueAt(change.after, path) : undefined;
    return entry !== undefined && !isSameValue(entry, valueAt(change.before, path)) && !leavesOf(entry).includes(value);
  });
  const step = rivals.find(({ at }) => at.order > store.at.order) ?? rivals.findLast(({ node }) => node !== store.node);
  return step === undefined ? [] : [{ step, path, action: 'puts another entry at the index of', value }];
}

/** Reclassifies a loss as an overwrite if another write replaced the value. */
function withOverwrite(loss: Move, written: readonly unknown[]): Move {
  const { hasBooted, after } = loss.step.change;
  return !hasBooted && written.includes(valueAt(after, loss.path)) ? { ...loss, action: 'overwrites' } : loss;
}

/**
 * Follows a value through messages, for nodes whose state doesn't show it. Returns its first arrival at each such node,
 * and the first message on each link that carried it but was lost.
 *
 * For a Linux server, reports only show outgoing messages, so this returns the sender's event instead of the arrival.
 * It also returns the server's next restart.
 */
function findRoute(steps: Steps, value: unknown, moves: readonly Move[]): Trail[] {
  const { blackBoxes } = steps.model.nodes;
  const trails: Trail[] = [];
  const reached = new Set(moves.map(({ step }) => step.node));
  const lossyLinks = new Set<string>();
  for (const step of steps.all) {
    if (step.change.hasBooted && blackBoxes.includes(step.node) && reached.delete(step.node))
      trails.push(essential(step));
    for (const message of steps.narration.fates.sentBy(step.at.eventIndex)) {
      const { from = '', to = '', data } = message.line;
      const isHidden = blackBoxes.includes(to);
      if (reached.has(to) || steps.isClient(to) || (steps.isClient(from) && !isHidden)) continue;
      if (!leavesOf(data).includes(value)) continue;
      const [arrival] = steps.in(message.arrivals[0]);
      if (arrival || !lossyLinks.has(`${from} ${to}`))
        trails.push({ ...essential(isHidden ? step : (arrival ?? step)), message });
      if (arrival) reached.add(to);
      else lossyLinks.add(`${from} ${to}`);
    }
  }
  return trails;
}

/** Returns all primitive values nested in `value`, visiting shared objects only once. */
function leavesOf(value: unknown, visited = new Set<object>()): unknown[] {
  if (typeof value !== 'object' || value === null) return [value];
  if (visited.has(value)) return [];
  visited.add(value);
  return partsOf(value).flatMap(([, part]) => leavesOf(part, visited));
}
