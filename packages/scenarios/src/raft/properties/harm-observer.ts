/**
 * The observer of runs that check only harm. The `ExtensionObserver` compares with the committed log, which means
 * nothing once a rule is broken, so here it only reports rules. The harm checks assume nothing about the nodes.
 */
import type { Harms, Observer, OperationRecord, Reporter, WorldView } from '@barksim/authoring/protocols';
import type { NodeId } from '@barksim/authoring';
import type { KeyValueState, RaftState } from '@barksim/barkfs-nodes/raft';
import { checkLinearizable, operationOf } from './clients/operation-checks.ts';
import { ExtensionObserver, type ExtensionOptions } from './extension-observer.ts';
import { LINEARIZABLE, READ_FRESHNESS, VALUES_AGREE } from './property-names.ts';
import { digestOfStore } from './reference/reference-store.ts';

/** The harms beyond those of the Raft kit. */
export const RAFT_HARMS: Harms = {
  [VALUES_AGREE]: 'disagreement',
  [LINEARIZABLE]: 'impossible-result',
  [READ_FRESHNESS]: 'impossible-result',
};

/** The store of the first node that has applied the entries up to some index. */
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
      `${view.nameOf(node)} has ${JSON.stringify(machine.values)}, and ${view.nameOf(first.node)} had others`,
      [...new Set([node, first.node])],
      { evidence: first.eventIndex },
    );
  }

  return {
    afterEvent(node) {
      // The rules about clients would shorten the history, which the final check needs.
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
 * Leaves out the writes with an unknown outcome whose value nobody has seen, because hundreds of them would make the
 * search take hours. Such a write can only explain a `cas` that has not replaced its value, so those go too.
 */
function withoutUnseenWrites(records: readonly OperationRecord[]): OperationRecord[] {
  const seen = new Set(records.map(({ operation, result }) => (operation.f === 'get' ? result : operation.expected)));
  return records.filter(({ outcome, operation, result }) =>
    outcome === 'ok' ? result !== false : outcome !== 'failed' && operation.f !== 'get' && seen.has(operation.value),
  );
}
