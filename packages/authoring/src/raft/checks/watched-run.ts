/** The state and reporter that a run's Raft checks share. Nodes are identified by their position in the group. */
import {
  findFaultDefinition,
  targetsOf,
  type AnyFault,
  type EntryFact,
  type Reporter,
  type WorldView,
} from '@barksim/sim-core';
import type { KitRun } from '../../checks/kit.ts';
import type { EntryTable } from './entry-table.ts';
import { listGlueFacts } from './glue-facts.ts';
import { newKnownNode, type KnownNode } from './known-node.ts';
import { PROPERTIES, SOUND_WITH_LAG, type RaftProperty, type Source } from '../properties.ts';
import { isQuorum, NOBODY, type Members } from '../quorums.ts';
import { ViewReader, type KitDefinition } from '../view-reader.ts';

interface KnownTerm {
  leader: number;
  electedInEvent: number;
  /** A bit set of candidates in this term. */
  candidates: number;
  /** A bit set of the nodes that may have won the election and stepped down before we saw them as leader. */
  unseenLeaders: number;
  /** For each candidate, a bit set of the nodes that sent a vote for it. */
  sentVotes: number[];
}

/** Everything the checks remember. It's plain data so that checkpoints can save it. */
export interface Memory {
  readonly nodes: KnownNode[];
  readonly terms: Map<number, KnownTerm>;
  readonly entries: EntryTable;
  /** The fields that the `view` option has returned so far, for any node. */
  readonly shown: Set<Source>;
  /** The latest term with a leader, or -1, and the configuration that elected it. */
  ledTerm: number;
  electors: Members;
  /** The cluster membership under which the latest entry was committed, if known. */
  committers: Members | undefined;
  /** The highest term in any message so far. */
  sentTerm: number;
  /**
   * Whether `raftKit`'s `message` callback has identified any message as a vote. The user's callback might not
   * recognize votes, so we only check that a quorum voted once this is true. `seesAcks` is the same for acks.
   */
  seesVotes: boolean;
  seesAcks: boolean;
  /** Whether we have been able to pair any Raft reply sent by a process with the request that it answers. */
  seesRequests: boolean;
  /**
   * The highest term in which we may have missed something, such as an election started by a handler that crashed
   * midway. Checks are lenient up to this term.
   */
  unseenTerm: number;
  /** The time at which any node first had a role other than follower. */
  firstElectionMicros: number | undefined;
  /** The last committed index when the faults ended. Undefined until then. */
  recoveryIndex: number | undefined;
  hasRecovered: boolean;
  electionCount: number;
  commitCount: number;
}

function damagesDisk(fault: AnyFault): boolean {
  return findFaultDefinition(fault.kind)?.damagesDurable === true;
}

/** Whether the fault loses no durable data, but can look like disk damage to a node. */
function isLikeDamage(fault: AnyFault): boolean {
  return fault.kind === 'misdirected-read' || ('survives' in fault && fault.survives === 'unordered');
}

export class WatchedRun {
  readonly kit: KitDefinition;
  readonly world: WorldView;
  readonly reader: ViewReader;
  readonly hasProcesses: boolean;
  readonly viewsArePrinted: boolean;
  readonly viewsLag: boolean;
  memory: Memory;
  readonly #report: Reporter;

  constructor(kit: KitDefinition, world: WorldView, report: Reporter, run: KitRun) {
    const { servers, hasProcesses, viewsArePrinted, viewsLag } = run;
    this.hasProcesses = hasProcesses;
    this.viewsArePrinted = viewsArePrinted;
    this.viewsLag = viewsLag;
    this.kit = kit;
    this.world = world;
    this.reader = new ViewReader(kit, world, servers, (node, problem) =>
      this.violation(
        'raft/restores-disk',
        `${this.name(node)}'s disk would be unreadable after a power loss: ${problem}`,
        [node],
      ),
    );
    if (viewsLag && (this.reader.hasDisk || kit.message !== undefined))
      this.reader.refuse(
        '`disk` and `message` do not work with views that lag, as those of Linux programs do: remove them',
      );
    this.#report = report;
    this.memory = this.newMemory();
  }

  newMemory(): Memory {
    const { count, everybody } = this.reader;
    return {
      nodes: Array.from({ length: count }, () => newKnownNode(everybody)),
      terms: new Map(),
      entries: { first: 0, rows: [], lastCommitted: -1 },
      shown: new Set(),
      ledTerm: -1,
      electors: everybody,
      committers: undefined,
      sentTerm: 0,
      seesVotes: false,
      seesAcks: false,
      seesRequests: false,
      unseenTerm: -1,
      firstElectionMicros: undefined,
      recoveryIndex: undefined,
      hasRecovered: false,
      electionCount: 0,
      commitCount: 0,
    };
  }

  name(node: number): string {
    return this.reader.nameOf(node);
  }

  isUp(node: number): boolean {
    return this.world.isUp(this.reader.firstId + node);
  }

  clockOf(node: number): number {
    return this.world.monotonicClockOf(this.reader.firstId + node);
  }

  checks(property: RaftProperty): boolean {
    return this.kit.except?.includes(property) !== true && (!this.viewsLag || SOUND_WITH_LAG.has(property));
  }

  /**
   * Whether the node's observed state reflects every vote and ack that it sent before the given event. A view that
   * lags only qualifies if the node has rebooted since then and the membership is fixed.
   */
  showsPromises({ isKnown, bootInEvent }: KnownNode, eventIndex: number): boolean {
    return isKnown && (!this.viewsLag || (bootInEvent > eventIndex && !this.memory.shown.has('members')));
  }

  knownTerm(term: number): KnownTerm {
    const { terms, nodes } = this.memory;
    if (!terms.has(term))
      terms.set(term, {
        leader: NOBODY,
        electedInEvent: 0,
        candidates: 0,
        unseenLeaders: 0,
        sentVotes: nodes.map(() => 0),
      });
    return terms.get(term)!;
  }

  /** Returns a bit set of the nodes for which the condition holds. */
  nodesWhere(condition: (known: KnownNode, node: number) => boolean): number {
    return this.memory.nodes.reduce((set, known, node) => (condition(known, node) ? set | (1 << node) : set), 0);
  }

  /** If `set` isn't a quorum, adds the nodes that had a disk fault, since they can't be blamed for missing data. */
  withExcused(set: number, members: Members): number {
    if (!this.reader.hasDisk || isQuorum(set, members)) return set;
    return set | this.nodesWhere((_known, node) => this.hadDiskFault(node));
  }

  /** Whether a fault may have destroyed data on the node's disk, so that missing data proves nothing. Slow. */
  hadDiskFault(node: number): boolean {
    return this.hadFault(node, (fault) => isLikeDamage(fault) || damagesDisk(fault));
  }

  /** Whether a power loss may have kept part of a file's unsynced data, which the node could mistake for damage. */
  mayHaveTornFile(node: number): boolean {
    const isPartial = (survives: unknown): boolean => survives !== 'nothing' && survives !== 'everything';
    return this.hadFault(node, (fault) => 'survives' in fault && isPartial(fault.survives));
  }

  /** Whether a fault may have destroyed data that the node was told was durable. Slow. */
  hadSilentDiskFault(node: number): boolean {
    return this.hadFault(node, (fault) => fault.kind !== 'sync-fails' && damagesDisk(fault));
  }

  hadFault(node: number, counts: (fault: AnyFault) => boolean): boolean {
    const id = this.reader.firstId + node;
    return this.world.startedFaults.some((fault) => counts(fault) && targetsOf(fault).includes(id));
  }

  /** Returns a reference to an entry in one node's log, or in all logs if `node` is omitted. */
  entry(index: number, node?: number): EntryFact {
    return { type: 'entry', index, ...(node !== undefined && { node: this.name(node) }) };
  }

  /** Reports a violation. `evidence` is an earlier, conflicting event, and `about` lists log entries to highlight. */
  violation(property: RaftProperty, seen: string, nodes: readonly number[], evidence = 0, ...about: EntryFact[]): void {
    if (!this.checks(property)) return;
    const ids = [...new Set(nodes)].filter((node) => node !== NOBODY).map((node) => this.reader.firstId + node);
    const details = { ...(evidence > 0 && { evidence }), ...(about.length > 0 && { about }) };
    const text = [seen, ...listGlueFacts(this, property, nodes[0]!)].join('; ');
    this.#report.violation(property, PROPERTIES[property].expected, text, ids, details);
  }

  sometimes(name: string): void {
    this.#report.sometimes(name);
  }
}
