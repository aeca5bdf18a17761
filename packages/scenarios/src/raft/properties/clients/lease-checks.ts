/** Checks leader leases (dissertation 6.4.1). */
import type { RaftState } from '@barksim/barkfs-nodes/raft';
import { LEASE_EXCLUSIVE, READS_WITHIN_LEASE } from '../property-names.ts';
import type { RaftEvent } from '../observed/raft-event.ts';

/** Checks that no earlier leader still holds a lease when a node becomes leader. */
export function checkNoOtherLease({ node, state, clusterSize, view, report }: RaftEvent): void {
  if (state.options.readMode !== 'lease') return;
  for (let other = 0; other < clusterSize; other += 1) {
    if (other === node || !view.isUp(other)) continue;
    const { role, currentTerm, isLeaseRevoked, leaseUntilMicros }: RaftState = view.stateOf(other);
    if (role !== 'leader' || currentTerm >= state.currentTerm || isLeaseRevoked) continue;
    const remaining = leaseUntilMicros - view.monotonicClockOf(other);
    if (remaining <= 0) continue;
    report.violation(
      LEASE_EXCLUSIVE,
      `no other node becomes leader while ${view.nameOf(other)}, leader of term ${currentTerm}, holds a lease`,
      `${view.nameOf(node)} became leader of term ${state.currentTerm} with ${remaining} us left on the lease`,
      [other, node],
    );
  }
}

/** Checks that a leader that served a read immediately held a valid lease. A sole voter doesn't need one. */
export function checkReadWithinLease({ node, state, view, report }: RaftEvent): void {
  const { role, options, configuration, leaseUntilMicros, isLeaseRevoked } = state;
  if (role !== 'leader' || options.readMode !== 'lease') return;
  if (configuration.voters.length === 1 && configuration.outgoing.length <= 1) return;
  const remaining = leaseUntilMicros - view.monotonicClockOf(node);
  if (remaining > 0 && !isLeaseRevoked) return;
  report.violation(
    READS_WITHIN_LEASE,
    `${view.nameOf(node)} serves a read immediately only if it holds a lease and hasn't started a leadership transfer`,
    remaining > 0 ? 'it had started a transfer' : `its lease ended ${-remaining} us ago`,
    [node],
  );
}
