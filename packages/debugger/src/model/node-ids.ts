/**
 * Finds the numbers in states and messages that are node ids. Fields with the same name are judged together. A wrong
 * name for a term or an index is worse than a bare number, so a field in doubt keeps its numbers.
 */
import type { StatePath } from '@barksim/sim-core/internal';
import type { ReplayedEvent } from './replayed-events.ts';
import { entriesOf, type ValueDifference } from './short-texts.ts';

/** About the values of a field, its items, or its keys. */
interface Evidence {
  /** In the order of their first appearance. */
  readonly numbers: Set<number>;
  /** The numbers that equaled the node in a role, such as the sender of a `vote`. Null once a number didn't. */
  readonly matches: Map<string, Set<number> | null>;
  listsGroup: boolean;
}

/** The names of the nodes that take part in an event, by their role. */
type Roles = readonly (readonly [role: string, nodes: readonly (string | undefined)[]])[];

const MAX_DEPTH = 6;
const MIN_GROUP_SIZE = 3;
const NO_NODE = -1;
/** Such a name lowers the evidence that is needed, but is never enough. */
const NODE_WORD = /(leader|primary|candidate|client|owner|holder|peer|node|sender|source|target|votedFor)(Id)?$/i;

export class NodeIds {
  readonly #names: readonly string[];
  /** The ids of each group, such as `1,2,3`. */
  readonly #groups: ReadonlySet<string>;
  readonly #evidence = new Map<string, Evidence>();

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

  addEvent({ header, lines }: ReplayedEvent, differences: readonly ValueDifference[]): void {
    const { type, node, from, data } = header;
    const receivers = lines.filter(({ kind }) => kind === 'send').map(({ to }) => to);
    const roles: Roles = [
      [`sender of ${type}`, [from]],
      [`handler of ${type}`, [node]],
      [`receiver after ${type}`, receivers.length === 1 ? receivers : []],
    ];
    for (const { path, after } of differences.filter((difference) => difference.after !== undefined)) {
      for (const [at, key] of path.entries()) this.#addNumber(`${slotOf(path.slice(0, at))}{}`, key, roles);
      this.#addValue(path, after, roles);
    }
    if (header.kind === 'message') this.#addValue([], data, roles);
  }

  /** The first states have no roles. */
  #addValue(path: StatePath, value: unknown, roles: Roles | undefined): void {
    if (typeof value !== 'object' || value === null) return this.#addNumber(slotOf(path), value, roles);
    if (path.length === MAX_DEPTH || ArrayBuffer.isView(value)) return;
    const parts = entriesOf(value instanceof Set ? [...value] : value)!;
    const items = [...parts.values()];
    if (roles === undefined && items.every(Number.isInteger) && this.#groups.has(String(items)))
      this.#evidenceOf(`${slotOf(path)}[]`).listsGroup = true;
    for (const [key, part] of parts) {
      this.#addNumber(`${slotOf(path)}{}`, key, roles);
      this.#addValue([...path, key as string], part, roles);
    }
  }

  #addNumber(slot: string, value: unknown, roles: Roles = []): void {
    if (typeof value !== 'number' || value === NO_NODE) return;
    const { numbers, matches } = this.#evidenceOf(slot);
    const name = this.#names[value];
    numbers.add(value);
    for (const [role, nodes] of roles) {
      const known = matches.get(role);
      if (known !== null) matches.set(role, nodes.includes(name) ? (known ?? new Set<number>()).add(value) : null);
    }
  }

  #evidenceOf(slot: string): Evidence {
    if (!this.#evidence.has(slot))
      this.#evidence.set(slot, { numbers: new Set(), matches: new Map(), listsGroup: false });
    return this.#evidence.get(slot)!;
  }

  #holdsIds(slot: string): boolean {
    const { numbers, matches, listsGroup } = this.#evidenceOf(slot);
    for (const id of numbers) if (this.#names[id] === undefined) return false;
    if (listsGroup) return true;
    const matchCount = Math.max(0, ...Array.from(matches.values(), (ids) => ids?.size ?? 0));
    if (NODE_WORD.test(slot)) return matchCount > 0;
    // Terms and indexes start low and rise. In a short run, they may equal the ids by chance.
    const countsUp = [...numbers].every((id, at, all) => (at === 0 ? id <= 1 : id > all[at - 1]!));
    return !countsUp && matchCount >= (slot.endsWith('{}') ? Math.min(2, numbers.size) || 1 : 2);
  }
}

/** Returns the last name of a path, with `[]` for each later index. */
function slotOf(path: StatePath): string {
  return path.reduce<string>((slot, step) => (typeof step === 'string' ? step : `${slot}[]`), '');
}
