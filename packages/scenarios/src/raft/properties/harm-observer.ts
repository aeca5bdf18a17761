/**
 * The checks for runs with `onlyHarm`, which continue past broken invariants to look for user-visible failures.
 * `ExtensionObserver` still records broken invariants, but its checks of client results rely on those invariants. So
 * this file compares the nodes' values and checks linearizability itself, without assuming that the nodes follow Raft.
 */
import type { Harms, Observer, OperationRecord, Reporter, WorldView } from '@barksim/authoring/protocols';
import type { NodeId } from '@barksim/authoring';
import type { KeyValueState, RaftState } from '@barksim/barkfs-nodes/raft';
import { checkLinearizable, operationOf } from './clients/operation-checks.ts';
import { ExtensionObserver, type ExtensionOptions } from './extension-observer.ts';
import { LINEARIZABLE, READ_FRESHNESS, VALUES_AGREE } from './property-names.ts';
import { digestOfStore } from './reference/reference-store.ts';

/** Properties whose violations users would notice, in addition to those that `raftKit` defines. */
export const RAFT_HARMS: Harms = {
  [VALUES_AGREE]: 'disagreement',
  [LINEARIZABLE]: 'impossible-result',
  [READ_FRESHNESS]: 'impossible-result',
};

/** A hash of the key-value data on the first node to apply a given log index. */
interface AppliedStore {
  readonly node: NodeId;
  readonly eventIndex: number;
  readonly digest: number;
}

export function observeHarm(view: WorldView, report: Reporter, options: ExtensionOptions): Observer {
  let stores = new Map<number, AppliedStore>();
  const violation: Reporter['violation'] = (property, ...details) => {
    if (!Object.hasOwn(RAFT_HARMS, property)) report.violation(property, ...details);
  };
  const rules: Observer = new ExtensionObserver(view, { ...report, violation }, options);

  function compareStore(node: NodeId): void {
    const { lastApplied, machine }: RaftState<KeyValueState> = view.stateOf(node);
    const digest = digestOfStore(machine, []);
    const first = stores.get(lastApplied);
    if (first === undefined) stores.set(lastApplied, { node, eventIndex: view.eventCount, digest });
    if (first === undefined || first.digest === digest) return;
    report.violation(
      VALUES_AGREE,
      `after entry ${lastApplied}, all nodes have the same values`,
      `${view.nameOf(node)} has ${JSON.stringify(machine.values)}, but ${view.nameOf(first.node)} had different values`,
      [...new Set([node, first.node])],
      { evidence: first.eventIndex },
    );
  }

  return {
    afterEvent(node) {
      // Skip the client checks, because they discard history that the final check needs.
      if (node < 0 || node >= options.clusterSize) return;
      rules.afterEvent(node);
      if (view.isUp(node)) compareStore(node);
    },
    afterAbort: (node) => rules.afterAbort?.(node),
    onBoot: (node) => rules.onBoot?.(node),
    onSend: (from, to, message) => rules.onSend?.(from, to, message),
    atTheEnd: () => checkLinearizable(withoutUnseenWrites(view.history.operations).map(operationOf), view, report),
    countChecks: () => ({ [VALUES_AGREE]: stores.size, [LINEARIZABLE]: view.history.endedCount }),
    save: () => ({ stores, rules: rules.save() }),
    load(saved: { stores: typeof stores; rules: unknown }) {
      stores = saved.stores;
      rules.load(saved.rules);
    },
  };
}

/**
 * Filters out writes whose outcome is unknown and whose value was never observed, because hundreds of them would make
 * the search take hours. They could only explain an unsuccessful `cas`, so those are filtered out too.
 */
function withoutUnseenWrites(records: readonly OperationRecord[]): OperationRecord[] {
  const seen = new Set(records.map(({ operation, result }) => (operation.f === 'get' ? result : operation.expected)));
  return records.filter(({ outcome, operation, result }) => {
    if (outcome === 'ok') return result !== false;
    const isUnknownWrite = outcome !== 'failed' && operation.f !== 'get';
    return isUnknownWrite && seen.has(operation.value);
  });
}
