/** Checks what an operator is told: that a master is replaced, that a server is verified, and the contents of reports. */
import {
  takeCheckpoint,
  type BarkfsMessage,
  type BarkfsOptions,
  type ChunkServerState,
  type ClientOperation,
  type MasterState,
  type ReportSubject,
} from '@barksim/barkfs-nodes/barkfs';
import { formatConfiguration, isJoint } from '@barksim/barkfs-nodes/raft';
import type { NodeId } from '@barksim/authoring';
import {
  digest,
  type Observer,
  type OperationRecord,
  type Reporter,
  type WorldView,
} from '@barksim/authoring/protocols';
import { CORRUPTION_FOUND, REPLACEMENT_COMMITTED, REPORTS_TRUE } from './property-names.ts';
import { isIntact, readReplica } from './replica-view.ts';

interface OperatorObserverState {
  endedSeen: number;
  /** By client: the report in progress. */
  reports: Map<NodeId, WatchedReport>;
  /** By server: digests of the replicas that were corrupt, and not known to be, when a verification started. */
  unnoticed: Map<NodeId, number[]>;
}

interface WatchedReport {
  readonly subject: ReportSubject;
  /** The last entry that any master had applied when the client asked. */
  readonly appliedBefore: number;
  /** Digests of the true contents, at each time since then when a master that was up to date has started a report. */
  readonly truths: number[];
}

interface Context {
  readonly view: WorldView;
  readonly report: Reporter;
  readonly options: BarkfsOptions;
  state: OperatorObserverState;
}

export function operatorObserver(view: WorldView, report: Reporter, options: BarkfsOptions): Observer {
  const context: Context = { view, report, options, state: { endedSeen: 0, reports: new Map(), unnoticed: new Map() } };
  return {
    onSend(from, to, message: BarkfsMessage) {
      if (message.type === 'ask-report') onAskReport(context, from, message.subject);
      else if (message.type === 'report-piece' && message.offset === 0) onReportStarted(context, from, to);
      else if (message.type === 'verify-result') onVerifyResult(context, from, message.replicasLeft);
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
  const { lastApplied, machine }: MasterState = view.stateOf(master);
  if (watched === undefined || lastApplied < watched.appliedBefore) return;
  const { replies: _replies, ...backup } = takeCheckpoint(machine);
  const deleted = backup.deletedFiles.map((fileId) => ({ fileId, path: machine.files.get(fileId)!.deletedFrom }));
  watched.truths.push(digest(JSON.stringify(watched.subject === 'backup' ? backup : deleted)));
}

function checkOutcome(context: Context, { client, outcome, result, ...record }: OperationRecord): void {
  const { view, report, state } = context;
  const operation: ClientOperation = record.operation;
  if (operation.f === 'replace-master' && outcome === 'ok') checkReplacement(context, operation);
  if (operation.f !== 'report') return;
  const watched = state.reports.get(client);
  state.reports.delete(client);
  // The damage that a master knows of lags behind the disks.
  if (outcome !== 'ok' || operation.subject === 'damaged-files') return;
  if (watched!.truths.includes(digest(JSON.stringify(result.report)))) return;
  const expected = `the report "${operation.subject}" describes the metadata at one instant during the operation`;
  report.violation(REPORTS_TRUE, expected, `${view.nameOf(client)} got another one`, [client]);
}

/** The operator may now switch the old master off. */
function checkReplacement(context: Context, { leaving, joining }: { leaving: NodeId; joining: NodeId }): void {
  const { view, report } = context;
  const newest = masterStates(context).reduce((best, state) => (state.commitIndex > best.commitIndex ? state : best));
  const isReplaced = newest.configurations.some(({ index, configuration }) => {
    const { voters } = configuration;
    return (
      index <= newest.commitIndex && !isJoint(configuration) && voters.includes(joining) && !voters.includes(leaving)
    );
  });
  if (isReplaced) return;
  const expected = `a committed configuration has the voter ${view.nameOf(joining)} in place of ${view.nameOf(leaving)}`;
  report.violation(REPLACEMENT_COMMITTED, expected, formatConfiguration(newest.configuration), [leaving, joining]);
}

function onVerifyResult(context: Context, server: NodeId, replicasLeft: number): void {
  const { view, report, state } = context;
  const { isStart } = view.handled as Extract<BarkfsMessage, { type: 'verify' }>;
  if (isStart) state.unnoticed.set(server, unnoticedCorruption(context, server));
  const before = state.unnoticed.get(server) ?? [];
  if (replicasLeft > 0 || !unnoticedCorruption(context, server).some((replica) => before.includes(replica))) return;
  const expected = 'a verification finds every replica that was corrupt at its start';
  report.violation(CORRUPTION_FOUND, expected, `${view.nameOf(server)} has missed one`, [server]);
}

function unnoticedCorruption({ view, options }: Context, server: NodeId): number[] {
  const { replicas }: ChunkServerState = view.stateOf(server);
  return Array.from(replicas.values()).flatMap(({ handle, corrupt }) => {
    const stored = corrupt ? undefined : readReplica(view, server, handle);
    return stored === undefined || isIntact(stored, options) ? [] : [digest([stored.file, stored.data])];
  });
}
