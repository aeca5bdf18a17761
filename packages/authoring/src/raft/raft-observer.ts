/** After each event, compares the node's Raft state with its previous state and checks whatever changed. */
import type { Micros, NodeId, Observer, Reporter, WorldView } from '@barksim/sim-core';
import type { KitRun } from '../checks/kit.ts';
import {
  checkCommitKept,
  checkIndexOrder,
  followCommit,
  followCompactedCommit,
  followNewCommit,
} from './checks/commit-checks.ts';
import { checkCompleteness, checkElection, followRole } from './checks/election-checks.ts';
import { isCampaigning, type KnownNode } from './checks/known-node.ts';
import { continuesLog, followLog, followNewEntries, NO_LOG } from './checks/log-checks.ts';
import { checkMatchIndex, checkMatchIndexes } from './checks/match-checks.ts';
import { checkClaim, checkSent, type Claim } from './checks/message-checks.ts';
import { PacketReader, type Sent } from './packets.ts';
import { PROPERTIES, PROPERTY_NAMES, type RaftProperty, type Source } from './properties.ts';
import { NOBODY } from './quorums.ts';
import { checkReceived, senderOfEvent } from './checks/receipt-checks.ts';
import { canRecover, describeNodes, followRecovery } from './checks/recovery-check.ts';
import { checkPromise, checkReply, type Reply } from './checks/reply-checks.ts';
import { checkLoss, checkRestart, hasUnreadableTerm } from './checks/restart-checks.ts';
import type { KitDefinition } from './view-reader.ts';
import type { RaftView } from './views.ts';
import { WatchedRun, type Memory } from './checks/watched-run.ts';

/**
 * The shortest election timeout that the Raft paper suggests (§5.2). It is the lower bound when we estimate the timeout
 * from the time of the first election, since some nodes start one as soon as they boot.
 */
const PAPER_ELECTION_MICROS: Micros = 150_000;

export class RaftObserver implements Observer {
  readonly #run: WatchedRun;
  readonly #firstId: NodeId;
  readonly #count: number;
  readonly #seesMessages: boolean;
  /** When the faults end, or null if they never do. */
  readonly #faultsEndMicros: Micros | null;
  readonly #hasElectionTimeout: boolean;
  /** Messages sent during the current event that can only be checked once it has finished. */
  #claims: Claim[] = [];
  #replies: Reply[] = [];
  /** Decodes network traffic into Raft messages. Only set for processes, and only with the `message` option. */
  readonly #packets: PacketReader | undefined;

  constructor(kit: KitDefinition, world: WorldView, report: Reporter, run: KitRun) {
    this.#run = new WatchedRun(kit, world, report, run);
    this.#firstId = this.#run.reader.firstId;
    this.#count = run.servers.length;
    this.#seesMessages = kit.message !== undefined && !run.hasProcesses;
    this.#packets = kit.message && run.hasProcesses ? new PacketReader(kit, this.#run.reader) : undefined;
    this.#faultsEndMicros = run.faultsEndMicros;
    this.#hasElectionTimeout = kit.electionMicros !== undefined;
  }

  afterEvent(id: NodeId): void {
    const node = id - this.#firstId;
    if (node < 0 || node >= this.#count) return;
    if (!this.#run.world.isStateUntouched) this.#follow(node);
    if (this.#claims.length + this.#replies.length > 0) this.#checkSent(node);
  }

  #checkSent(node: number): void {
    if (this.#replies.length > 0) this.#followMembers(node, this.#run.reader.view(node)?.members);
    for (const reply of this.#replies) checkReply(this.#run, reply);
    for (const claim of this.#claims) checkClaim(this.#run, claim);
    this.#claims = [];
    this.#replies = [];
  }

  onSend(fromId: NodeId, toId: NodeId, sent: unknown): void {
    const from = fromId - this.#firstId;
    const to = toId - this.#firstId;
    if (from < 0 || from >= this.#count || to < 0 || to >= this.#count) return;
    if (!this.#seesMessages) return this.#readPacket(from, to, sent as Sent);
    const message = this.#run.reader.uncheckedMessage(sent);
    const claim = message === undefined ? undefined : checkSent(this.#run, from, to, message);
    if (claim !== undefined) this.#claims.push(claim);
  }

  #readPacket(from: number, to: number, sent: Sent): void {
    if (this.#packets === undefined) return;
    for (const found of this.#packets.read(from, to, sent)) {
      const reply = { ...found, from, to };
      const claim = checkPromise(this.#run, reply);
      if (claim !== undefined) this.#claims.push(claim);
      this.#replies.push(reply);
    }
  }

  /** Marks a node's state as unknown after its handler was interrupted, because the state may be inconsistent. */
  afterAbort(id: NodeId): void {
    const node = id - this.#firstId;
    if (node >= 0 && node < this.#count) this.#loseSight(node);
  }

  onBoot(id: NodeId): void {
    const node = id - this.#firstId;
    if (node < 0 || node >= this.#count) return;
    this.#claims = [];
    const known = this.#run.memory.nodes[node]!;
    known.isKnown = false;
    known.bootInEvent = this.#run.world.eventCount;
    known.heardAtMicros = undefined;
    const view = this.#run.reader.view(node);
    if (view !== undefined) this.#followBoot(node, view);
  }

  #loseSight(node: number): void {
    const { memory } = this.#run;
    const known = memory.nodes[node]!;
    this.#claims = [];
    this.#replies = [];
    known.isKnown = false;
    // The interrupted handler may have started an election.
    memory.unseenTerm = Math.max(memory.unseenTerm, known.term + 1);
  }

  /**
   * Checks a node's state after an event. This is the fast path for appended entries and advancing indexes. It never
   * passes the `RaftView` object to another function, so that V8 can avoid allocating it.
   */
  #follow(node: number): void {
    const run = this.#run;
    const known = run.memory.nodes[node]!;
    const view = run.reader.view(node);
    if (view === undefined || !known.isKnown) return this.#followSight(node);
    const { term } = known;
    const { log = NO_LOG, commitIndex, lastApplied, matchIndex } = view;
    const isSameRole =
      view.term === term &&
      view.role === known.role &&
      view.votedFor === known.votedFor &&
      view.leader === known.leader;
    const hasNewIndex = commitIndex !== known.commitIndex || lastApplied !== known.lastApplied;
    if ((view.hasLostData === true) !== known.hasLostData) this.#followLoss(node, view.hasLostData);
    const hasIndexes =
      !hasNewIndex || (log !== NO_LOG && Number.isInteger(commitIndex) && Number.isInteger(lastApplied ?? 0));
    if (!isSameRole || !hasIndexes || !continuesLog(known, log, view.firstIndex ?? 1)) {
      this.#followChange(node, !isSameRole);
    } else if (hasNewIndex || log.length > known.terms.length) {
      const { members, role } = known;
      if (role !== 'follower') this.#followMembers(node, view.members);
      if (log.length > known.terms.length) followNewEntries(run, node, known, log);
      checkIndexOrder(run, node, known, commitIndex!, lastApplied, view.snapshotIndex);
      if (commitIndex! > known.commitIndex!)
        followNewCommit(run, node, log, commitIndex!, role === 'leader' ? 'stays' : 'never', members);
      this.#endChange(known, commitIndex, lastApplied);
    }
    const from = senderOfEvent(run);
    if (from === NOBODY) return;
    if (matchIndex !== undefined && known.role === 'leader') {
      const { nextIndex } = view;
      const before = known.matchIndex[from]!;
      if (matchIndex[from]! < before) this.#followMembers(node, view.members);
      const isUnchanged = matchIndex[from] === before && (nextIndex?.[from] ?? 0) > before;
      if (!isUnchanged) checkMatchIndex(run, node, from, matchIndex, nextIndex);
    }
    // For most events, there's no need to decode the message.
    const mayReact = term < run.memory.sentTerm || isCampaigning(known) || this.#hasElectionTimeout;
    if (!mayReact || !this.#seesMessages) return;
    this.#followMembers(node, view.members);
    checkReceived(run, node, from, term);
  }

  /** Starts tracking the node if the `view` option returns a state for it, and stops if it returns undefined. */
  #followSight(node: number): void {
    const view = this.#run.reader.view(node);
    if (view !== undefined) this.#followBoot(node, view);
    else if (this.#run.memory.nodes[node]!.isKnown) this.#loseSight(node);
  }

  #followLoss(node: number, hasLostData = false): void {
    this.#run.memory.nodes[node]!.hasLostData = hasLostData === true;
    if (hasLostData === true) checkLoss(this.#run, node);
  }

  /** Records the node's configuration. For a follower, this only happens when a check needs it. */
  #followMembers(node: number, shown: RaftView['members']): void {
    const known = this.#run.memory.nodes[node]!;
    const members = this.#run.reader.members(node, shown, known.members);
    if (members === known.members) return;
    this.#run.memory.shown.add('members');
    known.members = members;
    // A node that is added again starts without a match index.
    known.matchIndex.fill(0);
  }

  /** The slow path, which handles any change, such as a new role or a truncated or compacted log. */
  #followChange(node: number, hasNewRole: boolean): void {
    const run = this.#run;
    const { memory, reader } = run;
    const known = memory.nodes[node]!;
    const view = reader.view(node)!;
    const { log, commitIndex, lastApplied, snapshotIndex } = view;
    const { members, term, role } = known;
    const isElected = hasNewRole && followRole(run, node, view);
    const keepsLead = role === 'leader' && known.role === 'leader' && !isElected;
    this.#checkHasLog(node, view);
    reader.checkIndexes(node, view);
    this.#followMembers(node, view.members);
    if (keepsLead && log !== undefined) followCompactedCommit(run, node, view, members);
    if (followLog(run, node, view, { keepsLead, term })) checkCommitKept(run);
    if (isElected) {
      known.matchIndex = memory.nodes.map(() => 0);
      checkElection(run, node, known.term === term && role !== 'follower' ? members : known.members);
      // Followers might not have match indexes, so the first view isn't enough to tell.
      if (view.matchIndex !== undefined) memory.shown.add('matchIndex');
      checkMatchIndexes(run, node, view);
    }
    if (log !== undefined) checkIndexOrder(run, node, known, commitIndex!, lastApplied, snapshotIndex);
    if (log !== undefined && commitIndex! > known.commitIndex!) {
      let lead: 'stays' | 'partly' | 'never' = 'never';
      if (role === 'leader' && known.term === term) lead = 'stays';
      else if (role === 'leader' || isElected) lead = 'partly';
      followNewCommit(run, node, log, commitIndex!, lead, role === 'follower' ? known.members : members);
    }
    this.#endChange(known, commitIndex, lastApplied);
  }

  /**
   * Throws if a program includes `log` in only some of the states it prints, because that would look like data loss.
   */
  #checkHasLog(node: number, { log }: RaftView): void {
    const { viewsArePrinted, memory, reader } = this.#run;
    if (!viewsArePrinted || memory.shown.has('log') === (log !== undefined)) return;
    reader.refuse(
      `only some of the states that ${reader.nameOf(node)} prints have a \`log\`: expected it in all or none`,
    );
  }

  #endChange(known: KnownNode, commitIndex: number | undefined, lastApplied: number | undefined): void {
    const run = this.#run;
    known.commitIndex = commitIndex;
    known.lastApplied = lastApplied;
    const endMicros = this.#faultsEndMicros;
    if (endMicros !== null && !run.memory.hasRecovered && run.world.nowMicros >= endMicros) followRecovery(run);
  }

  #followBoot(node: number, view: RaftView): void {
    if (hasUnreadableTerm(this.#run, node, view)) return;
    this.#run.reader.checkShape(node, view);
    for (const field in view)
      if (view[field as keyof RaftView] !== undefined) this.#run.memory.shown.add(field as Source);
    this.#checkHasLog(node, view);
    const isElected = learnNode(this.#run, node, view);
    if (isElected) checkElection(this.#run, node, this.#run.memory.nodes[node]!.members);
    this.#followLoss(node, view.hasLostData);
    checkRestart(this.#run, node);
  }

  /** The `electionTimeout` option. If unset, it's estimated from the first election's time (Infinity until then). */
  get electionMicros(): Micros {
    const { kit, memory } = this.#run;
    return kit.electionMicros ?? Math.max(memory.firstElectionMicros ?? Infinity, PAPER_ELECTION_MICROS);
  }

  /** Describes a cluster that failed to recover. Returns undefined if it recovered, or if recovery is impossible. */
  describeNoRecovery(): string | undefined {
    const run = this.#run;
    if (run.memory.hasRecovered) return undefined;
    if (run.memory.shown.size === 0 || run.viewsArePrinted) this.#requireViews();
    if (!run.checks('raft/recovery')) return undefined;
    for (const [node, { isKnown }] of run.memory.nodes.entries())
      if (isKnown && run.isUp(node)) this.#followMembers(node, run.reader.view(node)?.members);
    if (run.world.nowMicros <= (this.#faultsEndMicros ?? Infinity) || !canRecover(run)) return undefined;
    followRecovery(run);
    return run.memory.hasRecovered ? undefined : describeNodes(run);
  }

  /** Throws if the nodes ran without faults but never exposed their Raft state. */
  #requireViews(): void {
    const { world, reader } = this.#run;
    // A Linux program may need several boots to join its cluster.
    const hasRun = (node: number): boolean =>
      this.#run.isUp(node) && (this.#run.viewsArePrinted || world.bootCountOf(this.#firstId + node) === 1);
    if (world.startedFaults.length > 0 || !this.#run.memory.nodes.every((_known, node) => hasRun(node))) return;
    if (!this.#run.viewsArePrinted)
      reader.refuse('`view` returned undefined for every node during the whole run: expected { term, role, … }');
    const silent = this.#run.memory.nodes.flatMap(({ isKnown }, node) => (isKnown ? [] : reader.nameOf(node)));
    if (silent.length === 0) return;
    reader.refuse(
      `${silent.join(', ')} never printed a Raft state: print unbuffered lines such as ` +
        'barksim-raft {"term":1,"role":"leader"} to stdout or stderr, or pass `raftView` to linuxServer()',
    );
  }

  atTheEnd(): void {
    checkCommitKept(this.#run);
    const { memory, world, reader } = this.#run;
    const hasWorked = memory.electionCount > 0 && world.startedFaults.length === 0;
    if (hasWorked && reader.hasReadMessage && memory.sentTerm === 0)
      reader.refuse('the `message` function never returned a value: expected { type, term, … } for Raft messages');
  }

  /** Returns how often each property was checked: once per commit if it needs the log, otherwise once per election. */
  countChecks(): Readonly<Record<string, number>> {
    const { kit, memory, reader } = this.#run;
    const isGiven = (source: Source): boolean =>
      source === 'disk' ? reader.hasDisk : memory.shown.has(source) || kit[source as keyof typeof kit] !== undefined;
    const counts: Record<string, number> = {};
    for (const name of PROPERTY_NAMES) {
      const { needs } = PROPERTIES[name];
      if (!needs.every(isGiven) || !this.#run.checks(name)) continue;
      if (this.#run.hasProcesses && !isShownByProcesses(name, memory)) continue;
      const count = needs.includes('log') ? memory.commitCount : memory.electionCount;
      if (name !== 'raft/recovery') counts[name] = needs.includes('message') && memory.sentTerm === 0 ? 0 : count;
      else if (memory.hasRecovered) counts[name] = 1;
    }
    return counts;
  }

  save(): Memory {
    return this.#run.memory;
  }

  load(saved: Memory): void {
    this.#run.memory = saved;
    this.#claims = [];
  }
}

/**
 * Whether the property can be checked if the Raft nodes are processes rather than state machines. We can't see when a
 * process handles a request, so we have to infer that from its reply.
 */
function isShownByProcesses(name: RaftProperty, { seesRequests }: Memory): boolean {
  if (name === 'raft/later-term-adopted' || name === 'raft/grants-vote') return seesRequests;
  return name !== 'raft/waits-for-leader';
}

/**
 * Creates the observer for exhaustive search. States arrive in arbitrary order, so it checks each one on its own, as if
 * all nodes had just booted.
 */
export function observeStates(kit: KitDefinition, world: WorldView, report: Reporter, options: KitRun): Observer {
  const run = new WatchedRun(kit, world, report, options);
  const nodes = [...options.servers.keys()];
  let isFirstState = true;
  return {
    afterEvent() {
      run.memory = run.newMemory();
      run.memory.unseenTerm = Infinity;
      const views = nodes.map((node) => (run.isUp(node) ? run.reader.view(node) : undefined));
      // Sort by term, because the earliest term that knows of a commit determines which leaders must hold the entry.
      const shown = nodes.filter((node) => views[node] !== undefined).sort((a, b) => views[a]!.term - views[b]!.term);
      if (isFirstState) for (const node of shown) run.reader.checkShape(node, views[node]!);
      isFirstState = false;
      const leaders = shown.filter((node) => learnNode(run, node, views[node]!));
      for (const leader of leaders) checkCompleteness(run, leader);
      // We can only tell which configuration committed an entry if the membership is fixed.
      const { everybody } = run.reader;
      const isFixed = run.memory.nodes.every(({ members }) => members === everybody);
      if (kit.disk !== 'none' && isFixed) run.memory.committers = everybody;
      checkCommitKept(run);
    },
    save: () => null,
    load() {},
  };
}

/** Checks and records a node's state when there's no earlier one to compare with. Returns whether it is leader. */
function learnNode(run: WatchedRun, node: number, view: RaftView): boolean {
  const { reader, memory } = run;
  const known = memory.nodes[node]!;
  const { log, commitIndex, lastApplied, snapshotIndex } = view;
  reader.checkIndexes(node, view);
  const isLeader = followRole(run, node, view);
  known.members = reader.members(node, view.members, known.members);
  known.matchIndex = memory.nodes.map(() => 0);
  followLog(run, node, view, { keepsLead: false, term: known.term });
  if (log !== undefined) {
    checkIndexOrder(run, node, known, commitIndex!, lastApplied, snapshotIndex);
    followCommit(run, node, log, commitIndex!);
  }
  known.commitIndex = commitIndex;
  known.lastApplied = lastApplied;
  known.isKnown = true;
  return isLeader;
}
