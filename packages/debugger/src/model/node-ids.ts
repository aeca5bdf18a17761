/**
 * Finds the numbers in states and messages that are node ids. Fields with the same name are judged together. A wrong
 * name for a term or an index is worse than a bare number, so a field in doubt keeps its numbers.
 */
import type { StatePath } from '@barksim/sim-core/internal';
import { isObject, partsOf } from '../rendering/short-values.ts';
import type { ReplayedEvent } from './replayed-events.ts';
import type { ValueDifference } from './short-texts.ts';

/** About the values of a field, its items, or its keys. */
interface Evidence {
  /** In the order of their first appearance. */
  readonly numbers: Set<number>;
  /** The numbers that equaled the node in a role, such as the sender of a `vote`. Null once a number didn't. */
  readonly matches: Map<string, Set<number> | null>;
  /** Its lists of several numbers, such as `1,3`. */
  readonly lists: Set<string>;
}

/** The names of the nodes that take part in an event, by their role. */
type Roles = readonly (readonly [role: string, nodes: readonly (string | undefined)[]])[];

const MAX_DEPTH = 6;
const MIN_GROUP_SIZE = 2;
const NO_NODE = -1;
/** Such a name lowers the evidence that is needed, but is never enough. */
const NODE_WORD = /(leader|primary|candidate|client|owner|holder|peer|node|sender|source|target|votedFor)(Id)?$/i;

export class NodeIds {
  readonly #names: readonly string[];
  /** The ids of each group, such as `1,2,3`. */
  readonly #groups: ReadonlySet<string>;
  readonly #evidence = new Map<string, Evidence>();
  /** Those that have had a number that is no id. */
  readonly #refuted = new Set<string>();
  /** The lists that have all nodes of a group at the start. */
  readonly #memberships = new Set<Evidence>();

  /** Both lists are indexed by node id. */
  constructor(names: readonly string[], groups: readonly string[]) {
    this.#names = names;
    const members = [...new Set(groups)].map((group) => [...groups.keys()].filter((id) => groups[id] === group));
    this.#groups = new Set(members.filter(({ length }) => length >= MIN_GROUP_SIZE).map(String));
  }

  /** Returns the node that the value at `path` of a state or message stands for. Items of Sets have an index too. */
  nameOfValue(path: StatePath, value: unknown): string | undefined {
    return typeof value === 'number' && this.#holdsIds(slotOf(path)) ? this.#names[value] : undefined;
  }

  /** Returns the node that a key of the record, Map or array at `path` stands for. */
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
    const roles: Roles = [
      [`sender of ${type}`, [from]],
      [`handler of ${type}`, [node]],
      [`receiver after ${type}`, receivers],
    ];
    for (const { path, after } of differences.filter((difference) => difference.after !== undefined)) {
      for (const [at, key] of path.entries()) this.#addNumber(`${slotOf(path.slice(0, at))}{}`, key, roles);
      this.#addValue(path, after, roles);
    }
    if (header.kind === 'message') this.#addValue([], data, roles);
  }

  /** The first states have no roles. */
  #addValue(path: StatePath, value: unknown, roles: Roles | undefined): void {
    if (!isObject(value)) return this.#addNumber(slotOf(path), value, roles);
    if (path.length === MAX_DEPTH) return;
    const parts = partsOf(value);
    if ((Array.isArray(value) || value instanceof Set) && parts.length > 1 && parts.every(([, id]) => this.#isId(id))) {
      const evidence = this.#evidenceOf(`${slotOf(path)}[]`);
      const list = String([...value]);
      evidence.lists.add(list);
      if (roles === undefined && this.#groups.has(list)) this.#memberships.add(evidence);
    }
    // Such as a leader beside its replicas.
    const members = parts.find(
      ([key, part]) => Array.isArray(part) && this.#memberships.has(this.#evidenceOf(`${String(key)}[]`)),
    );
    const inner: Roles | undefined =
      roles && members ? [...roles, ['member', (members[1] as number[]).map((id) => this.#names[id])]] : roles;
    for (const [key, part] of parts) {
      this.#addNumber(`${slotOf(path)}{}`, key, roles);
      this.#addValue([...path, key as string], part, inner);
    }
  }

  #addNumber(slot: string, value: unknown, roles: Roles = []): void {
    if (typeof value !== 'number' || value === NO_NODE || this.#refuted.has(slot)) return;
    const { numbers, matches } = this.#evidenceOf(slot);
    const name = this.#names[value];
    numbers.add(value);
    if (name === undefined) this.#refuted.add(slot);
    for (const [role, nodes] of roles) {
      const known = matches.get(role);
      if (known === null) continue;
      // It's easy to be one of several by chance.
      const isMatch = nodes.includes(name) && (nodes.length === 1 || NODE_WORD.test(slot));
      matches.set(role, isMatch ? (known ?? new Set<number>()).add(value) : null);
    }
  }

  #evidenceOf(slot: string): Evidence {
    if (!this.#evidence.has(slot))
      this.#evidence.set(slot, { numbers: new Set(), matches: new Map(), lists: new Set() });
    return this.#evidence.get(slot)!;
  }

  #isId(value: unknown): boolean {
    return typeof value === 'number' && this.#names[value] !== undefined;
  }

  #holdsIds(slot: string): boolean {
    if (this.#refuted.has(slot)) return false;
    const { numbers, matches, lists } = this.#evidenceOf(slot);
    const isLike = (membership: Evidence): boolean => [...lists].every((list) => membership.lists.has(list));
    if (lists.size > 0 && [...this.#memberships].some(isLike)) return true;
    const matchCount = Math.max(0, ...Array.from(matches.values(), (ids) => ids?.size ?? 0));
    if (NODE_WORD.test(slot)) return matchCount > 0;
    // Terms and indexes start low and rise. In a short run, they may equal the ids by chance.
    const countsUp = [...numbers].every((id, at, all) => (at === 0 ? id <= 1 : id > all[at - 1]!));
    if (countsUp) return false;
    if (!slot.endsWith('{}')) return matchCount > 1;
    const ids = [...numbers].sort((a, b) => a - b);
    return matchCount >= Math.min(2, ids.length) || (ids[0]! > 1 && this.#groups.has(String(ids)));
  }
}

/** Returns the last name of a path, with `[]` for each later index. */
function slotOf(path: StatePath): string {
  return path.reduce<string>((slot, step) => (typeof step === 'string' ? step : `${slot}[]`), '');
}
