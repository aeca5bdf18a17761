/**
 * Guesses which numbers in states and messages are node ids. Fields with the same name are classified together. Showing
 * a term or index as a node name is worse than showing a bare id, so uncertain fields are left as numbers.
 */
import type { StatePath } from '@barksim/sim-core/internal';
import { isList, isObject, partsOf } from '../rendering/short-values.ts';
import type { ReplayedEvent } from './replayed-events.ts';
import { isSameValue, type ValueDifference } from '../rendering/short-texts.ts';

/** The evidence that a field's values, items or keys are node ids. */
interface Evidence {
  /** The numbers seen, in order of first appearance. */
  readonly numbers: Set<number>;
  /** Whether the number always matched the id of a certain participant, such as the sender of each `vote` message. */
  readonly matches: Map<string, boolean>;
}

/** The details of an event that help decide whether a number it writes is a node id. */
interface Context {
  /** The names of the nodes involved in the event, under keys such as `sender`, `handler` and `receiver`. */
  readonly roles: Readonly<Record<string, readonly (string | undefined)[]>>;
  readonly type: string | undefined;
  /** The message's field values, except for fields that are named like a node id, such as `leader`. */
  readonly carried: readonly unknown[];
  /** The value being overwritten. */
  readonly before?: unknown;
}

const MAX_DEPTH = 6;
const NO_NODE = -1;
/**
 * A scalar field counts as a node id only if it has one of these names. Values alone can mislead: in a short
 * run, a Raft term often happens to equal the leader's id.
 */
const NODE_WORD =
  /(leader|primary|backup|candidate|client|owner|holder|author|writer|peer|node|sender|source|target|votedFor)(Id)?$/i;
/** Collections that usually have an entry for each node. */
const NODES_WORD = /^(acks|votes|voters|promises|replies|clients|peers|members|followers|replicas)\W/;

export class NodeIds {
  readonly #names: readonly string[];
  /** The node ids in each group. */
  readonly #groups: readonly number[][];
  readonly #evidence = new Map<string, Evidence>();
  readonly #refuted = new Set<string>();
  /** The list fields that initially contain every node in a group. */
  readonly #memberships = new Set<string>();

  /** Both lists are indexed by node id. */
  constructor(names: readonly string[], groups: readonly string[]) {
    this.#names = names;
    this.#groups = [...new Set(groups)].map((group) => [...groups.keys()].filter((id) => groups[id] === group));
  }

  /** Returns a node name if the value at `path` is a node id. Set items are addressed by index, like array items. */
  nameOfValue(path: StatePath, value: unknown): string | undefined {
    return typeof value === 'number' && this.#holdsIds(slotOf(path)) ? this.#names[value] : undefined;
  }

  /** Returns a node name if `key`, in the record, Map or array at `path`, is a node id. */
  nameOfKey(path: StatePath, key: unknown): string | undefined {
    return typeof key === 'number' && this.#holdsIds(`${slotOf(path)}{}`) ? this.#names[key] : undefined;
  }

  /** Whether the keys or items of a collection are node ids. */
  areIn(path: StatePath): boolean {
    return this.#holdsIds(`${slotOf(path)}{}`) || this.#holdsIds(`${slotOf(path)}[]`);
  }

  addState(state: unknown): void {
    this.#addValue([], state, undefined);
  }

  addEvent({ header, lines, accesses }: ReplayedEvent, differences: readonly ValueDifference[]): void {
    const { type, node, from, data } = header;
    const receivers = [...lines, ...(accesses?.awaitingSync ?? [])]
      .filter(({ kind }) => kind === 'send')
      .map(({ to }) => to);
    const carried = partsOf(data).flatMap(([name, value]) => (NODE_WORD.test(String(name)) ? [] : value));
    const context = { type, carried, roles: { sender: [from], handler: [node], receiver: receivers } };
    for (const { path, before, after } of differences.filter((difference) => difference.after !== undefined)) {
      for (const [at, key] of path.entries()) this.#addNumber(`${slotOf(path.slice(0, at))}{}`, key, context);
      this.#addValue(path, after, { ...context, before });
    }
    if (header.kind === 'message') this.#addValue([], data, context);
  }

  /** Collects evidence from a value and its children. `context` is undefined for initial states. */
  #addValue(path: StatePath, value: unknown, context: Context | undefined): void {
    const slot = slotOf(path);
    if (!isObject(value)) return this.#addNumber(slot, value, context);
    if (path.length === MAX_DEPTH) return;
    const parts = partsOf(value);
    const isGroup = (ids: readonly number[]): boolean => isSameValue([...ids.entries()], parts);
    // The values in a record, or in a list with duplicates, are usually counts rather than ids.
    if (!isList(value) || new Set(value).size < parts.length) this.#refuted.add(`${slot}[]`);
    else if (context === undefined && parts.length > 1 && this.#groups.some(isGroup)) this.#memberships.add(slot);
    // A list that is sometimes empty isn't indexed by node id.
    if (isList(value) && parts.length === 0) this.#refuted.add(`${slot}{}`);
    for (const [key, part] of parts) {
      this.#addNumber(`${slot}{}`, key, isList(value) ? undefined : context);
      this.#addValue([...path, key as string], part, context);
    }
  }

  #addNumber(slot: string, value: unknown, context: Context | undefined): void {
    if (typeof value !== 'number' || value === NO_NODE || this.#refuted.has(slot)) return;
    if (!this.#evidence.has(slot)) this.#evidence.set(slot, { numbers: new Set(), matches: new Map() });
    const { numbers, matches } = this.#evidence.get(slot)!;
    const name = this.#names[value];
    numbers.add(value);
    if (name === undefined) this.#refuted.add(slot);
    // A Set's earlier members have nothing to do with this event.
    if (context === undefined || (context.before instanceof Set && context.before.has(value))) return;
    for (const [role, nodes] of Object.entries(context.roles)) {
      const key = `${role} ${context.type}`;
      // If the number could have been copied from the message, matching the sender might be a coincidence.
      const isEvidence = NODE_WORD.test(slot) || (role === 'sender' && !context.carried.includes(value));
      if (!nodes.includes(name)) matches.set(key, false);
      else if (isEvidence && !matches.has(key)) matches.set(key, true);
    }
  }

  #holdsIds(slot: string): boolean {
    const evidence = this.#evidence.get(slot);
    if (evidence === undefined || this.#refuted.has(slot)) return false;
    const hasRole = [...evidence.matches.values()].includes(true);
    const areKeys = slot.endsWith('{}');
    if (!areKeys && !slot.endsWith('[]')) return hasRole && NODE_WORD.test(slot);
    // Accept a list whose name ends with a membership list's name, as `proposedMembers` ends with `members`.
    if ([...this.#memberships].some((name) => slot.toLowerCase().endsWith(`${name.toLowerCase()}[]`))) return true;
    const numbers = [...evidence.numbers];
    // Indexes and terms start at 0 or 1 and count up.
    const countsUp = numbers.every((id, at) => (at === 0 ? id <= 1 : id > numbers[at - 1]!));
    // A list that keeps gaining the senders of messages is collecting a quorum.
    if (hasRole) return !countsUp || NODES_WORD.test(slot) || (!areKeys && numbers.length > 1);
    // Accept a table keyed by a later group, such as clients, whose ids come after the servers' ids.
    return areKeys && this.#groups.some((ids) => ids[0]! > 2 && numbers.every((id) => ids.includes(id)));
  }
}

/** Returns the last field name in a path, followed by `[]` for each index after it. */
function slotOf(path: StatePath): string {
  return path.reduce<string>((slot, step) => (typeof step === 'string' ? step : `${slot}[]`), '');
}
