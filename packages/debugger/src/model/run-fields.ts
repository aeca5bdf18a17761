/** Builds plain JSON tables of the nodes' state fields, for protocols with no specialized view such as a Raft log. */
import type { StatePath, World } from '@barksim/sim-core/internal';
import { formatPath } from '../rendering/paths.ts';
import { cutAtBorders, describeKey, describeValue, isObject, partsOf } from '../rendering/short-values.ts';
import type { Narration } from './narration.ts';
import type { NodeIds } from './node-ids.ts';
import type { ReplayedEvent, ReplayedRun } from './replayed-events.ts';
import type { RunModel } from './run-model.ts';
import type { RunOperation } from './run-operations.ts';
import { isSameValue } from '../rendering/short-texts.ts';
import { groupOf, ownState, type StateField } from './state-fields.ts';
import { valueAt } from './value-history.ts';

/** A table of nodes that share the same fields, covering a range of events. */
export interface FieldTable {
  /** The columns, most informative first. `hasEntries` is true for logs and string-keyed collections. */
  readonly fields: readonly { readonly name: string; readonly hasEntries: boolean }[];
  readonly rows: readonly FieldRow[];
}

interface FieldRow {
  readonly node: number;
  /** Each field's value before the table's first event, followed by its changes. Null if the node lacks the field. */
  readonly changes: readonly (readonly FieldChange[] | null)[];
}

export interface FieldChange {
  /** Index of the event that made the change. */
  readonly since: number;
  /** The index or key of an entry, or 0 for a field without entries. */
  readonly key: number | string;
  /** The new value. Missing if it was removed. */
  readonly value?: FieldValue;
}

export interface FieldValue {
  readonly text: string;
  /** The primitive values inside an entry, used to label its cell. */
  readonly parts?: readonly EntryPart[];
}

interface EntryPart {
  /** The name of the field that holds the value. Empty for a list item, or for the entry itself. */
  readonly name: string;
  readonly text: string;
  readonly isString: boolean;
}

interface ShownField {
  readonly path: StatePath;
  readonly hasEntries: boolean;
}

/** The fields to show, keyed by node group and then by field name. */
type Groups = ReadonlyMap<string, ReadonlyMap<string, ShownField>>;

interface RunPart extends Pick<ReplayedRun, 'firstStates'> {
  readonly events: readonly Pick<ReplayedEvent, 'index' | 'header' | 'changes'>[];
}

/** The sort order of the columns. */
const RANKS = { simple: 0, log: 1, keyed: 2, nested: 3, constant: 4 };
const MAX_ROWS = 12;
const MAX_FIELDS = 24;
const MAX_ITEMS = 8;
const MAX_DEPTH = 3;
/** Maximum text lengths. Collection entries get more room, because truncation could make different ones look equal. */
const WIDTHS = { value: 120, entry: 1_000 };

export class RunFields {
  readonly ids: NodeIds;
  readonly #model: RunModel;
  readonly #mask: Narration['ending']['mask'];
  readonly #groups: Groups;
  readonly #storyNodes: readonly string[];

  /** Picks the fields to show, based on how they change in `narration.events`. Returns undefined if there are none. */
  static of(
    model: RunModel,
    narration: Narration,
    { operations, storyNodes }: { operations: readonly RunOperation[]; storyNodes: readonly string[] },
  ): RunFields | undefined {
    const { nodes } = model;
    const members = new Map(nodes.names.map((node) => [groupOf(node), node]));
    const clients = new Set(operations.map(({ client }) => groupOf(client)));
    const groups = new Map<string, Map<string, ShownField>>();
    for (const [group, node] of members) {
      const state = narration.ending.states.get(node);
      // Skip clients, because their operations are more informative than their state.
      const isServer = !clients.has(group) || clients.size === members.size;
      const canExpose = ownState(state) !== state && node !== nodes.tester;
      if (!(nodes.isStateMachine(node) ? isServer : canExpose)) continue;
      const fields = chooseFields(node, narration);
      if (fields.length > 0) groups.set(group, new Map(fields.map((field) => [formatPath(field.path), field])));
    }
    return groups.size === 0 ? undefined : new RunFields(model, narration, groups, storyNodes);
  }

  private constructor(model: RunModel, { fields, ending }: Narration, groups: Groups, storyNodes: readonly string[]) {
    this.#model = model;
    this.ids = fields.ids;
    this.#mask = ending.mask;
    this.#groups = groups;
    this.#storyNodes = storyNodes;
  }

  tablesBetween(first: number, last: number): FieldTable[] {
    return this.#tablesOf(this.#model.replay(Math.max(1, first), last));
  }

  /**
   * Returns the tables of node state for the event that the given world just ran. Reads the states from that world,
   * unless a node booted in the event. That case needs a replay, which is slow in a large cluster.
   */
  tablesAt({ eventCount, nodes }: World): FieldTable[] {
    const { index, header, lines, change } = this.#model.timeline.eventAt(eventCount);
    if (lines.some(({ kind }) => kind === 'boot')) return this.tablesBetween(index, index);
    const firstStates = new Map(nodes.map(({ name, state }) => [name, state]));
    const changes = change === undefined ? [] : [{ ...change, node: header.node!, hasBooted: false }];
    for (const { node, before } of changes) firstStates.set(node, before);
    return this.#tablesOf({ firstStates, events: [{ index, header, changes }] });
  }

  /** Builds the tables. A node group shares a larger group's table if that table contains all its fields. */
  #tablesOf(run: RunPart): FieldTable[] {
    const groups = [...this.#groups.values()].sort((one, other) => other.size - one.size);
    const rows = this.#chooseNodes(run).map((node) => {
      const names = [...this.#groups.get(groupOf(node))!.keys()];
      return { node, table: groups.find((fields) => names.every((name) => fields.has(name)))! };
    });
    return [...new Set(rows.map(({ table }) => table))].map((fields) => ({
      fields: Array.from(fields, ([name, { hasEntries }]) => ({ name, hasEntries })),
      rows: rows.filter(({ table }) => table === fields).map(({ node }) => this.#rowOf(node, fields, run)),
    }));
  }

  /**
   * Picks the nodes that get a table row. If there are too many, it takes the last event's node and sender first, and
   * then the nodes in the report's "What happened" section.
   */
  #chooseNodes({ events }: RunPart): string[] {
    const names = this.#model.nodes.names.filter((name) => this.#groups.has(groupOf(name)));
    if (names.length <= MAX_ROWS) return names;
    const { node, from } = events.at(-1)?.header ?? {};
    const ranked = [...new Set([...this.#storyNodes, ...names])].filter((name) => this.#groups.has(groupOf(name)));
    const ofEvent = ranked.filter((name) => name === node || name === from);
    const chosen = [...new Set([...ofEvent, ...ranked])].slice(0, MAX_ROWS);
    return ranked.filter((name) => chosen.includes(name));
  }

  #rowOf(node: string, fields: ReadonlyMap<string, ShownField>, { events, firstStates }: RunPart): FieldRow {
    const states: { readonly since: number; readonly state: object }[] = [];
    const add = (since: number, state: unknown): void => {
      // Keep a restarted process's old values until it exposes new ones, so that the table shows what it lost.
      const kept = this.#model.nodes.isStateMachine(node) ? undefined : states.at(-1)?.state;
      states.push({ since, state: { ...kept, ...this.#mask(ownState(state) as object) } });
    };
    add((events[0]?.index ?? 1) - 1, firstStates.get(node));
    for (const { index, changes } of events)
      for (const change of changes)
        if (change.node === node && change.before !== change.after) add(index, change.after);
    const follow = (field: ShownField): FieldChange[] => {
      const values = states.map(({ state }) => valueAt(state, field.path));
      return states.flatMap(({ since }, at) => this.#compare(field, since, values[at - 1], values[at]));
    };
    const own = this.#groups.get(groupOf(node))!;
    const changes = Array.from(fields, ([name, field]) => (own.has(name) ? follow(field) : null));
    return { node: this.#model.nodes.names.indexOf(node), changes };
  }

  #compare({ hasEntries, path }: ShownField, since: number, before: unknown, after: unknown): FieldChange[] {
    if (isSameValue(before, after)) return [];
    if (!hasEntries)
      return [{ since, key: 0, ...(after !== undefined && { value: { text: this.#textOf(path, after) } }) }];
    const old = new Map(keyedPartsOf(before));
    const now = new Map(keyedPartsOf(after));
    return [...new Set([...old.keys(), ...now.keys()])].flatMap((key) => {
      const entry = now.get(key);
      if (isSameValue(old.get(key), entry)) return [];
      // A key can be a credential too.
      const change = { since, key: this.#mask(key) };
      if (entry === undefined) return change;
      const place = [...path, change.key];
      const text = this.#textOf(place, entry, WIDTHS.entry);
      return { ...change, value: { text, parts: this.#partsOf(place, entry) } };
    });
  }

  #partsOf(path: StatePath, value: unknown, depth = 0): EntryPart[] {
    const name = depth > 0 && typeof path.at(-1) === 'string' ? String(path.at(-1)) : '';
    const parts = keyedPartsOf(value).slice(0, MAX_ITEMS);
    if (parts.length === 0 || depth === MAX_DEPTH)
      return [{ name, text: this.#textOf(path, value), isString: typeof value === 'string' }];
    return parts.flatMap(([key, item]) => this.#partsOf([...path, this.#mask(key)], item, depth + 1));
  }

  /** Formats a cell's value. A bare string is shown without quotes to save space. */
  #textOf(path: StatePath, value: unknown, width = WIDTHS.value): string {
    if (typeof value === 'string') return cutAtBorders(value, 0, width);
    return this.#mask(describeValue(value, { path, width, ids: this.ids }));
  }
}

/**
 * Picks the state fields to show as table columns for the node's group, or none if they are all constant. A field only
 * counts as constant if `events` covers the whole run.
 */
function chooseFields(node: string, { ending, events, fields }: Narration): ShownField[] {
  const isWholeRun = events[0]?.index === 1;
  const states = [...ending.states].filter(([name]) => groupOf(name) === groupOf(node)).slice(0, MAX_ROWS);
  const rankOf = ({ kind, path }: StateField): number => {
    if (kind === 'log' || (kind === 'constant' && isWholeRun)) return RANKS[kind];
    const values = states.map(([, state]) => valueAt(ownState(state), path)).filter((value) => value !== undefined);
    if (values.some((value) => !isObject(value) || Array.isArray(value))) return RANKS.simple;
    return values.some((value) => typeof partsOf(value)[0]?.[0] === 'string') ? RANKS.keyed : RANKS.nested;
  };
  const ranked = fields
    .of(node)
    .filter(({ kind }) => kind !== 'tick')
    .map((field) => ({ path: field.path, rank: rankOf(field) }))
    .sort((one, other) => one.rank - other.rank);
  if (ranked[0]?.rank === RANKS.constant) return [];
  return ranked
    .slice(0, MAX_FIELDS)
    .map(({ path, rank }) => ({ path, hasEntries: rank === RANKS.log || rank === RANKS.keyed }));
}

function keyedPartsOf(value: unknown): [key: FieldChange['key'], value: unknown][] {
  return partsOf(value).map(([key, part]) => [typeof key === 'number' ? key : describeKey(key), part]);
}
