/** Calls the functions passed to `raftKit`. If a result is invalid, throws an error that identifies the field. */
import {
  checkArguments,
  checkName,
  ScenarioError,
  UnreadableStateError,
  type DurableView,
  type WorldView,
} from '@barksim/sim-core';
import { MAX_SERVERS, NOBODY, type Members } from './quorums.ts';
import type { RaftDiskView, KitOptions, RaftMessageView, RaftNode, RaftPacket, RaftView } from './views.ts';

/** The options passed to `raftKit`, and the source location of that call. */
export interface KitDefinition extends KitOptions {
  /** The `electionTimeout` option. */
  readonly electionMicros: number | undefined;
  readonly locate: () => string | undefined;
}

export type MessageOf<Type> = Extract<RaftMessageView, { readonly type: Type }>;

/** The term of an entry that is missing or unknown. */
export const NO_TERM = -1;

const FIELDS: Readonly<Record<keyof RaftView, true>> = {
  term: true,
  role: true,
  votedFor: true,
  leader: true,
  log: true,
  firstIndex: true,
  commitIndex: true,
  lastApplied: true,
  snapshotIndex: true,
  matchIndex: true,
  nextIndex: true,
  members: true,
  hasLostData: true,
};

const ROLES: readonly RaftView['role'][] = ['follower', 'pre-candidate', 'candidate', 'leader'];

type OnUnreadable = (node: number, problem: string) => void;

/** Reads Raft state, messages and disks through the `raftKit` options. Nodes are numbered from 0 within the group. */
export class ViewReader {
  readonly count: number;
  readonly firstId: number;
  readonly hasDisk: boolean;
  /** The default cluster membership, in which every node is a voter. */
  readonly everybody: Members;
  readonly #kit: KitDefinition;
  readonly #disk: RaftDiskView | undefined;
  readonly #world: WorldView;
  readonly #names: readonly string[];
  readonly #onUnreadable: OnUnreadable;
  /** The last argument passed to `message`, for error messages. */
  #lastMessage: unknown;

  /** `onUnreadable` is called if a `disk` function throws after a fault. */
  constructor(kit: KitDefinition, world: WorldView, servers: readonly number[], onUnreadable: OnUnreadable) {
    this.#onUnreadable = onUnreadable;
    this.#kit = kit;
    this.#world = world;
    this.#disk = kit.disk === 'none' ? undefined : kit.disk;
    this.#names = servers.map((id) => world.nameOf(id));
    this.count = servers.length;
    this.firstId = servers[0] ?? 0;
    this.hasDisk = this.#disk !== undefined;
    this.everybody = { voters: (1 << this.count) - 1, outgoing: 0, learners: 0 };
    if (this.count > MAX_SERVERS) this.refuse(`the group has ${this.count} nodes: expected at most ${MAX_SERVERS}`);
    // The shrinker may remove the last nodes.
    const named = Object.keys(kit.ids ?? {});
    if (kit.ids !== undefined && this.#names.some((name, node) => name !== named[node]))
      this.refuse(`\`ids\` has ${named.join(', ')}: expected ${this.#names.join(', ')}, in this order`);
  }

  /** Whether the user's `message` function has been called. */
  get hasReadMessage(): boolean {
    return this.#kit.message !== undefined && this.#lastMessage !== undefined;
  }

  nameOf(node: number): string {
    return this.#names[node] ?? 'nobody';
  }

  /** Calls the `view` option for a node. The result isn't validated here, because most events don't change it. */
  view(node: number): RaftView | undefined {
    const state = this.#world.stateOf(this.firstId + node);
    try {
      return this.#kit.view(state) ?? undefined;
    } catch (error) {
      return this.#refuseThrown(`\`view\` for ${this.nameOf(node)}`, error);
    }
  }

  /** Throws if a result of the `view` option has unknown or missing fields. */
  checkShape(node: number, view: RaftView): void {
    const owner = `${this.nameOf(node)}'s view`;
    if (typeof view !== 'object') this.refuse(`${owner} is ${show(view)}: expected an object such as { term, role }`);
    for (const field of Object.keys(view).filter((each) => !Object.hasOwn(FIELDS, each)))
      checkArguments(this.#kit.locate, () => checkName(field, Object.keys(FIELDS), `field '${field}' in ${owner}`));
    // A field that is present but undefined is probably a typo, and would silently turn checks off.
    if (view.log === undefined && ('log' in view || 'commitIndex' in view))
      this.#refuseField(node, 'log', view.log, 'an array');
    if (view.log !== undefined && this.#disk !== undefined && this.#disk.termAt === undefined)
      this.refuse('the view has a `log`, but `disk` has no `termAt`: expected termAt(disk, index)');
    if (typeof (view.hasLostData ?? false) !== 'boolean')
      this.#refuseField(node, 'hasLostData', view.hasLostData, 'true or false');
  }

  checkRole(node: number, view: RaftView): void {
    const { term, role } = view;
    if (!isAtLeast(term, 0)) this.#refuseField(node, 'term', term, 'an integer >= 0');
    if (!ROLES.includes(role))
      this.#refuseField(node, 'role', role, `one of '${ROLES.join("', '")}', or the \`roles\` option`);
    if (role === 'leader' && view.votedFor === undefined && 'votedFor' in view)
      this.#refuseField(node, 'votedFor', undefined, "this leader's vote, or null");
  }

  checkIndexes(node: number, { log, firstIndex = 1, commitIndex, lastApplied = 0, snapshotIndex = 0 }: RaftView): void {
    if (log === undefined) return;
    if (!Array.isArray(log)) this.#refuseField(node, 'log', log, 'an array');
    if (!isAtLeast(firstIndex, 0)) this.#refuseField(node, 'firstIndex', firstIndex, 'an integer >= 0');
    if (!isAtLeast(commitIndex, firstIndex === 1 ? 0 : -1))
      this.#refuseField(node, 'commitIndex', commitIndex, 'an integer >= 0, or >= -1 with `firstIndex: 0`');
    if (!isAtLeast(lastApplied, -1)) this.#refuseField(node, 'lastApplied', lastApplied, 'an integer');
    if (!isAtLeast(snapshotIndex, -1)) this.#refuseField(node, 'snapshotIndex', snapshotIndex, 'an integer');
  }

  /** Returns the match index or next index that the leader has for the peer. */
  progress(leader: number, field: 'matchIndex' | 'nextIndex', list: RaftView['matchIndex'], peer: number) {
    if (list === undefined) return undefined;
    if (!Array.isArray(list))
      this.#refuseField(leader, field, list, 'an array with one item per node (objects and Maps require `ids`)');
    const index: number | undefined = list[peer] ?? undefined;
    if (index !== undefined && !isAtLeast(index, -1))
      this.#refuseField(leader, `${field}[${peer}]`, index, 'an integer');
    return index;
  }

  /** Converts a node name or id, taken from a field such as `votedFor`, to an index in the group or `NOBODY`. */
  position(node: number, field: string, named: RaftNode | null | undefined): number {
    if (named === null || named === undefined || named === -1) return NOBODY;
    const position = typeof named === 'number' ? named - this.firstId : this.#names.indexOf(named);
    return position >= 0 && position < this.count ? position : this.#refuseNode(node, field, named);
  }

  #refuseNode(node: number, field: string, named: RaftNode): never {
    const ids = `an id from ${this.firstId} to ${this.firstId + this.count - 1}`;
    return this.#refuseField(
      node,
      field,
      named,
      `one of the names ${this.#names.join(', ')}, ${ids}, or null; declare other ids with the \`ids\` option`,
    );
  }

  /** Converts a configuration to bit sets. Returns `previous` if it hasn't changed. */
  members(node: number, members: RaftView['members'], previous: Members): Members {
    if (members === undefined) return this.everybody;
    if (members?.voters === undefined) this.#refuseField(node, 'members', members, '{ voters, outgoing, learners }');
    const voters = this.#setOf(node, 'members.voters', members.voters);
    const outgoing = this.#setOf(node, 'members.outgoing', members.outgoing);
    const learners = this.#setOf(node, 'members.learners', members.learners);
    const isSame = voters === previous.voters && outgoing === previous.outgoing && learners === previous.learners;
    return isSame ? previous : { voters, outgoing, learners };
  }

  #setOf(node: number, field: string, list: readonly RaftNode[] | undefined): number {
    if (list === undefined) return 0;
    if (!Array.isArray(list)) this.#refuseField(node, field, list, 'a list of nodes');
    let set = 0;
    for (let at = 0; at < list.length; at += 1) set |= 1 << this.position(node, field, list[at]);
    return set;
  }

  /** Returns an entry's term, or `NO_TERM` for a hole in the log. */
  termOf(node: number, entry: any): number {
    if (entry === undefined || entry === null) return NO_TERM;
    const { termOf } = this.#kit;
    const term = termOf === undefined ? entry.term : this.#call('`termOf`', termOf, entry);
    return isAtLeast(term, 0) ? term : this.#refuseEntry(node, entry, term);
  }

  #refuseEntry(node: number, entry: unknown, term: unknown): never {
    return this.#refuseValue(
      `${this.nameOf(node)}'s \`log\` has an entry whose term is ${show(term)}: expected an integer in ` +
        `\`entry.term\`, or a \`termOf\` option that returns one; the entry is ${show(entry)}`,
    );
  }

  contentOf(entry: unknown): unknown {
    const { contentOf } = this.#kit;
    return contentOf === undefined ? entry : this.#call('`contentOf`', contentOf, entry);
  }

  /** Returns the Raft messages in a packet sent by a process. */
  messages(packet: RaftPacket): RaftMessageView[] {
    const views = [this.uncheckedMessage(packet)].flat().flatMap((view) => view ?? []);
    for (const view of views) this.checkMessage(view, findInvalidField(view));
    return views;
  }

  message(message: unknown): RaftMessageView | undefined {
    const view = this.uncheckedMessage(message);
    if (view !== undefined) this.checkMessage(view, findInvalidField(view));
    return view;
  }

  uncheckedMessage(message: unknown): RaftMessageView | undefined {
    this.#lastMessage = message;
    try {
      return (this.#kit.message?.(message) ?? undefined) as RaftMessageView | undefined;
    } catch (error) {
      return this.#refuseMessage(`\`message\` threw ${String(error)}`);
    }
  }

  /** Throws if `invalidField` is set. It names a bad field in `view`, which the user's `message` function returned. */
  checkMessage(view: RaftMessageView, invalidField: string | undefined): void {
    if (invalidField === undefined) return;
    const problem = `invalid \`${invalidField}\` in the result of \`message\`, ${show(view)}`;
    this.#refuseMessage(`${problem}: expected a RaftMessageView or undefined`);
  }

  #refuseMessage(problem: string): never {
    return this.#refuseValue(`${problem}; the message is ${showMessage(this.#lastMessage)}`);
  }

  frameLength(bytes: Uint8Array): number | undefined {
    const length = this.#call('`frameLength`', this.#kit.frameLength!, bytes);
    if (length === undefined || isAtLeast(length, 1)) return length;
    return this.refuse(`\`frameLength\` returned ${show(length)}: expected a positive integer or undefined`);
  }

  /** Returns the term and vote on the node's disk. Requires `hasDisk`. */
  storedState(node: number): { readonly term: number; readonly vote: number } {
    const stored = this.#readDisk(node, '`disk.hardState`', (disk) => this.#disk!.hardState(disk));
    if (stored === undefined || stored === null) return { term: 0, vote: NOBODY };
    if (!isAtLeast(stored.term, 0)) this.#refuseField(node, 'disk.hardState().term', stored.term, 'an integer >= 0');
    if (stored.votedFor === undefined)
      this.#refuseField(node, 'disk.hardState().votedFor', undefined, 'a node or null');
    return { term: stored.term, vote: this.position(node, 'disk.hardState().votedFor', stored.votedFor) };
  }

  /** Returns a stored entry's term, or `NO_TERM` if it isn't on the disk. Requires `hasDisk`. */
  storedTermAt(node: number, index: number): number {
    let term: number;
    try {
      term = this.#disk!.termAt?.(this.#world.durableDiskOf(this.firstId + node), index) ?? NO_TERM;
    } catch (error) {
      this.#failToRead(node, '`disk.termAt`', error);
      return NO_TERM;
    }
    return isAtLeast(term, NO_TERM) ? term : this.#refuseField(node, 'disk.termAt()', term, 'a term or undefined');
  }

  /** Whether the stored snapshot covers the index. Requires `hasDisk`. */
  isInStoredSnapshot(node: number, index: number): boolean {
    const last = this.#readDisk(node, '`disk.snapshotIndex`', (disk) => this.#disk!.snapshotIndex?.(disk)) ?? -1;
    if (!isAtLeast(last, -1)) this.#refuseField(node, 'disk.snapshotIndex()', last, 'an index or undefined');
    return index <= last;
  }

  #readDisk<Result>(node: number, name: string, read: (disk: DurableView) => Result): Result | undefined {
    try {
      return read(this.#world.durableDiskOf(this.firstId + node));
    } catch (error) {
      this.#failToRead(node, name, error);
      return undefined;
    }
  }

  /** Handles an error thrown by a `disk` function. After a fault it's a violation, and otherwise a usage error. */
  #failToRead(node: number, name: string, error: unknown): void {
    const isReported =
      this.#world.startedFaults.length > 0 && this.#kit.except?.includes('raft/restores-disk') !== true;
    if (!isReported) this.#refuseThrown(name, error);
    this.#onUnreadable(node, `${name} threw ${String(error)}`);
  }

  #call<Input, Result>(name: string, read: (input: Input) => Result, input: Input): Result {
    try {
      return read(input);
    } catch (error) {
      return this.#refuseThrown(name, error);
    }
  }

  #refuseThrown(name: string, error: unknown): never {
    return this.#refuseValue(`${name} threw ${String(error)}`);
  }

  #refuseField(node: number, field: string, value: unknown, expected: string): never {
    return this.#refuseValue(`${this.nameOf(node)}'s \`${field}\` is ${show(value)}: expected ${expected}`);
  }

  #refuseValue(problem: string): never {
    throw new UnreadableStateError(`raftKit(): ${problem}`, this.#kit.locate());
  }

  refuse(problem: string): never {
    throw new ScenarioError(`raftKit(): ${problem}`, this.#kit.locate());
  }
}

function isAtLeast(value: unknown, least: number): value is number {
  return Number.isInteger(value) && (value as number) >= least;
}

export function findInvalidField(view: RaftMessageView): string | undefined {
  if (view.type === 'append-entries') return findInvalidInAppend(view);
  if (view.type === 'append-reply') return findInvalidInReply(view);
  if (!isAtLeast(view.term, 0)) return 'term';
  switch (view.type) {
    case 'request-vote':
      if (!isAtLeast(view.lastLogIndex, -1)) return 'lastLogIndex';
      return isAtLeast(view.lastLogTerm, -1) ? undefined : 'lastLogTerm';
    case 'vote':
      return typeof view.granted === 'boolean' ? undefined : 'granted';
    default:
      return view.type === 'other' ? undefined : 'type';
  }
}

export function findInvalidInAppend(view: MessageOf<'append-entries'>): string | undefined {
  if (!isAtLeast(view.term, 0)) return 'term';
  if (!isAtLeast(view.prevLogIndex, -1)) return 'prevLogIndex';
  return isAtLeast(view.prevLogTerm, -1) ? undefined : 'prevLogTerm';
}

export function findInvalidInReply(view: MessageOf<'append-reply'>): string | undefined {
  if (!isAtLeast(view.term, 0)) return 'term';
  if (view.success === false) return undefined;
  if (view.success !== true) return 'success';
  return view.matchIndex === null || isAtLeast(view.matchIndex, -1) ? undefined : 'matchIndex';
}

function showMessage(message: unknown): string {
  const { from, to, path, status, bytes, json, memory } = message as RaftPacket;
  const isPacket = memory instanceof Map;
  if (!isPacket) return show(message);
  const call = path === undefined ? '' : `, a ${status === undefined ? 'request to' : 'response from'} ${path}`;
  return `${show(json ?? String(bytes))} from ${from} to ${to}${call}`;
}

const MAX_SHOWN = 120;

/** Formats a value as a short string. */
export function show(value: unknown): string {
  const text = JSON.stringify(value, (_key, part) => (typeof part === 'bigint' ? `${part}n` : part)) ?? 'undefined';
  if (typeof value === 'number') return String(value);
  return text.length > MAX_SHOWN ? `${text.slice(0, MAX_SHOWN)}…` : text;
}
