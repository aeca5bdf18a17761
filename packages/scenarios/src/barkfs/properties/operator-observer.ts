/** Checks the results of operator commands: master replacements, server verifications and reports. */
import {
  corruptOnAll,
  isCorrupt,
  takeCheckpoint,
  isHiddenPath,
  type BarkfsMessage,
  type BarkfsOptions,
  type ChunkMetadata,
  type ChunkServerState,
  type ClientOperation,
  type KnownReplica,
  type MasterState,
  type ReportSubject,
  type VerifyResult,
} from '@barksim/barkfs-nodes/barkfs';
import { formatConfiguration, isJoint } from '@barksim/barkfs-nodes/raft';
import { SECOND, type Micros, type NodeId } from '@barksim/authoring';
import {
  digest,
  findFaultDefinition,
  targetsOf,
  type Observer,
  type OperationRecord,
  type Reporter,
  type WorldView,
} from '@barksim/authoring/protocols';
import { mayHaveCorruptReplicas } from './models/excuses.ts';
import { CORRUPTION_FOUND, REPLACEMENT_COMMITTED, REPORTS_TRUE, REQUESTS_ANSWERED } from './property-names.ts';
import { isIntact, readReplica } from './models/replica-view.ts';

/** The time limit for a `verify` operation. Runs have few replicas, so a healthy server finishes much sooner. */
const VERIFICATION_BOUND_MICROS = 2 * SECOND;

interface OperatorObserverState {
  endedSeen: number;
  /** Each client's pending request for a report from the master, such as the list of damaged files. */
  reports: Map<NodeId, WatchedReport>;
  /**
   * For each client, the sets of voters that were committed when a master replied to its current command. The masters
   * may restart, and forget what is committed, before the reply arrives.
   */
  committedVoters: Map<NodeId, (readonly NodeId[])[]>;
  /** The latest `verify` operation on each chunk server. */
  verifications: Map<NodeId, WatchedVerification>;
}

interface WatchedVerification {
  readonly startedAtMicros: Micros;
  /** Digests of the replicas that had undetected corruption when the verification started. */
  readonly unnoticed: number[];
}

interface WatchedReport {
  readonly subject: ReportSubject;
  /** The last entry that any master had applied when the client asked. */
  readonly appliedBefore: number;
  /**
   * Hashes of the reports that the client may correctly receive. Whenever an up-to-date master starts to reply, we
   * compute the expected report from its state and add the hash.
   */
  readonly truths: number[];
}

type Replacement = Extract<ClientOperation, { f: 'replace-master' }>;

interface Context {
  readonly view: WorldView;
  readonly report: Reporter;
  readonly options: BarkfsOptions;
  state: OperatorObserverState;
}

export function operatorObserver(view: WorldView, report: Reporter, options: BarkfsOptions): Observer {
  const context: Context = {
    view,
    report,
    options,
    state: { endedSeen: 0, reports: new Map(), committedVoters: new Map(), verifications: new Map() },
  };
  return {
    onSend(from, to, message: BarkfsMessage) {
      if (message.type === 'ask-report') onAskReport(context, from, message.subject);
      else if (message.type === 'report-piece' && message.offset === 0) onReportStarted(context, from, to);
      else if (message.type === 'operator-result') onOperatorResult(context, to);
      else if (message.type === 'verify-result') onVerifyResult(context, from, message);
    },
    afterEvent() {
      const { ended } = view.history;
      while (context.state.endedSeen < ended.length) checkOutcome(context, ended[context.state.endedSeen++]!);
    },
    save: () => context.state,
    load: (saved: OperatorObserverState) => void (context.state = saved),
  };
}

function masterStates({ view, options }: Context): MasterState[] {
  return options.masters.map((node) => view.stateOf(node));
}

function onAskReport(context: Context, client: NodeId, subject: ReportSubject): void {
  if (context.state.reports.has(client)) return;
  const appliedBefore = Math.max(...masterStates(context).map(({ lastApplied }) => lastApplied));
  context.state.reports.set(client, { subject, appliedBefore, truths: [] });
}

function onReportStarted({ view, state }: Context, master: NodeId, client: NodeId): void {
  const watched = state.reports.get(client);
  const leader: MasterState = view.stateOf(master);
  if (watched === undefined || leader.lastApplied < watched.appliedBefore) return;
  watched.truths.push(digest(JSON.stringify(trueReport(leader, watched.subject))));
}

function trueReport(leader: MasterState, subject: ReportSubject): unknown {
  if (subject === 'damaged-files') return damagedFiles(leader);
  const { replies: _replies, ...backup } = takeCheckpoint(leader.machine);
  if (subject === 'backup') return backup;
  return backup.deletedFiles.map((fileId) => ({ fileId, path: leader.machine.files.get(fileId)!.deletedFrom }));
}

/** Lists the damaged files based on what the leader knows, which can lag behind what is on the disks. */
function damagedFiles({ machine, leading }: MasterState): unknown[] {
  const replicasOf = (handle: number, version: number): KnownReplica[] =>
    leading!.coordination.get(handle)?.replicas.filter((known) => known.version >= version) ?? [];
  const isLost = ({ handle, version, settledVersion, isLeased }: ChunkMetadata): boolean => {
    const fenced = isLeased ? [] : replicasOf(handle, version);
    const replicas = replicasOf(handle, 0).filter(
      (known) => known.version >= settledVersion || fenced.some((other) => other.digest === known.digest),
    );
    return replicas.length === 0 || corruptOnAll(replicas).length > 0;
  };
  const isDegraded = ({ handle, version, replicationGoal }: ChunkMetadata): boolean =>
    replicasOf(handle, version).filter((known) => !isCorrupt(known)).length < replicationGoal;
  return Array.from(machine.namespace).flatMap(([path, entry]) => {
    if (entry.kind !== 'file' || isHiddenPath(path)) return [];
    const stored = machine.files.get(entry.fileId)!.chunks.flatMap((handle) => {
      const chunk = machine.chunks.get(machine.chunks.get(handle)!.origin?.source ?? handle);
      return chunk !== undefined && chunk.version > 0 ? [chunk] : [];
    });
    if (stored.some(isLost)) return [{ path, damage: 'lost' }];
    return stored.some(isDegraded) ? [{ path, damage: 'degraded' }] : [];
  });
}

function checkOutcome(context: Context, { client, outcome, result, ...record }: OperationRecord): void {
  const { view, report, state } = context;
  const operation: ClientOperation = record.operation;
  if (operation.f === 'replace-master' && outcome === 'ok') checkReplacement(context, client, operation);
  state.committedVoters.delete(client);
  if (operation.f !== 'report') return;
  const watched = state.reports.get(client);
  state.reports.delete(client);
  if (outcome !== 'ok') return;
  if (watched!.truths.includes(digest(JSON.stringify(result.report)))) return;
  const expected = `the report "${operation.subject}" describes the metadata at one instant during the operation`;
  report.violation(REPORTS_TRUE, expected, `${view.nameOf(client)} got a different report`, [client]);
}

function newestMaster(context: Context): MasterState {
  return masterStates(context).reduce((best, state) => (state.commitIndex > best.commitIndex ? state : best));
}

function onOperatorResult(context: Context, client: NodeId): void {
  const { configurations, commitIndex } = newestMaster(context);
  const committed = configurations
    .filter(({ index, configuration }) => index <= commitIndex && !isJoint(configuration))
    .map(({ configuration }) => configuration.voters.slice());
  const { committedVoters } = context.state;
  committedVoters.set(client, [...(committedVoters.get(client) ?? []), ...committed]);
}

/** Checks that Raft has committed the replacement of master `leaving`, so that the operator can safely shut it down. */
function checkReplacement(context: Context, client: NodeId, { leaving, joining }: Replacement): void {
  const { view, report, state } = context;
  if (state.committedVoters.get(client)?.some((voters) => voters.includes(joining) && !voters.includes(leaving)))
    return;
  const expected = `a committed configuration replaces voter ${view.nameOf(leaving)} with ${view.nameOf(joining)}`;
  const seen = formatConfiguration(newestMaster(context).configuration);
  report.violation(REPLACEMENT_COMMITTED, expected, seen, [leaving, joining]);
}

function onVerifyResult(context: Context, server: NodeId, { replicasLeft, corruptReplicas }: VerifyResult): void {
  const { view, report, state } = context;
  const { isStart } = view.handled as Extract<BarkfsMessage, { type: 'verify' }>;
  if (isStart || !state.verifications.has(server))
    state.verifications.set(server, {
      startedAtMicros: view.nowMicros,
      unnoticed: isStart ? corruptReplicasOn(context, server, 'unnoticed') : [],
    });
  const { startedAtMicros, unnoticed } = state.verifications.get(server)!;
  const name = view.nameOf(server);
  if (corruptReplicas > 0 && !mayHaveCorruptReplicas(view, server)) {
    const expected = 'verification finds no corrupt replicas on a healthy disk';
    report.violation(CORRUPTION_FOUND, expected, `${name} reported ${corruptReplicas}`, [server]);
  }
  if (replicasLeft > 0) {
    if (view.nowMicros - startedAtMicros < VERIFICATION_BOUND_MICROS || mayBeDelayed(view, server)) return;
    const expected = `a healthy server finishes verification within ${VERIFICATION_BOUND_MICROS / SECOND} s`;
    report.violation(REQUESTS_ANSWERED, expected, `${name} has ${replicasLeft} replicas left`, [server]);
    return;
  }
  const countOld = (sort: Corruption): number =>
    corruptReplicasOn(context, server, sort).filter((replica) => unnoticed.includes(replica)).length;
  if (countOld('unnoticed') === 0 && countOld('marked') <= corruptReplicas) return;
  const expected = 'verification reports every replica that was corrupt when it started';
  report.violation(CORRUPTION_FOUND, expected, `${name} missed one`, [server]);
}

/** Whether a fault may have hit the server's process or disk. A fault that targets a role could hit any server. */
function mayBeDelayed(view: WorldView, server: NodeId): boolean {
  return view.startedFaults.some(
    (fault) =>
      !['links', 'clocks'].includes(findFaultDefinition(fault.kind)!.family) &&
      targetsOf(fault).some((target) => target === server || typeof target !== 'number'),
  );
}

/** Whether a server has marked a corrupt replica as such. */
type Corruption = 'marked' | 'unnoticed';

/** Returns the digests of the replicas whose data doesn't match their checksums. */
function corruptReplicasOn({ view, options }: Context, server: NodeId, sort: Corruption): number[] {
  const { replicas }: ChunkServerState = view.stateOf(server);
  return Array.from(replicas.values()).flatMap((replica) => {
    const stored = isCorrupt(replica) === (sort === 'marked') ? readReplica(view, server, replica.handle) : undefined;
    return stored === undefined || isIntact(stored, options) ? [] : [digest([stored.file, stored.data])];
  });
}
