/** Adjusts deadlines and reports for runs in which a replicated server permanently loses a member. */
import { SECOND, type Deadline, type Micros, type NodeId, type WorldView } from '@barksim/sim-core';
import { listWatched, type WatchedProcess } from '../watch/watched-process.ts';

/**
 * How much time, and how many connection attempts, a process gets to give up on a member that is permanently down.
 *
 * The normal recovery limit is too long for this. It would let a connection pool pass even if each of its connections
 * has to fail a request before switching servers (postgres.js #815).
 */
const MIN_WAIT = { micros: 30 * SECOND, connections: 5 };

/** Returns text for a finding that names the cluster members that are permanently down, or undefined if none are. */
export function explainLoss(view: WorldView): string | undefined {
  const names = listLostMembers(view).map((node) => view.nameOf(node));
  if (names.length === 0) return undefined;
  const [stuck] = listStuck(view, MIN_WAIT.micros, 1);
  const client = stuck === undefined ? '' : `, but ${stuck.hostName} has not tried any other cluster member`;
  const advice = "If your service is not meant to fail over, set `faults: { except: ['lost-member'] }`";
  return `${names.join(' and ')} went down permanently${client}. ${advice}`;
}

/**
 * Adapts a check that must pass by a deadline to a run in which a cluster member is permanently down. The failure
 * message names that member. If a process keeps retrying it, the check gets less extra time after the deadline.
 */
export function withoutLostMember(deadline: Deadline): Deadline {
  const { check, gracePeriod } = deadline;
  return {
    ...deadline,
    check(view) {
      const seen = check(view);
      const loss = explainLoss(view);
      return seen === undefined || loss === undefined ? seen : `${seen}${seen.includes('\n') ? '\n' : '. '}${loss}`;
    },
    ...(gracePeriod && {
      gracePeriod: {
        ...gracePeriod,
        isExhausted: (view, waitedMicros, events) =>
          gracePeriod.isExhausted?.(view, waitedMicros, events) === true ||
          (!gracePeriod.isExplicit && hasWaitedLongEnough(view, waitedMicros)),
      },
    }),
  };
}

/**
 * Whether a process that keeps calling a permanently failed member has had enough time to switch to another. It gets at
 * least twice the duration of its longest timer.
 */
function hasWaitedLongEnough(view: WorldView, waitedMicros: Micros): boolean {
  return listStuck(view, waitedMicros, MIN_WAIT.connections).some(
    ({ longestTimerMicros }) => waitedMicros >= Math.max(MIN_WAIT.micros, 2 * longestTimerMicros),
  );
}

/**
 * Returns the user's processes that recently tried to connect to a lost member at least `connections` times, without
 * trying any other member.
 */
function listStuck(view: WorldView, withinMicros: Micros, connections: number): WatchedProcess[] {
  const lost = listLostMembers(view);
  return listWatched(view).filter(({ guest, options, callHistory }) => {
    if (options.isReadyMade === true) return false;
    const sinceMicros = view.monotonicClockOf(guest.nodeId) - withinMicros;
    return lost.some((member) => callHistory.countLoneAttempts(member, sinceMicros) >= connections);
  });
}

function listLostMembers(view: WorldView): NodeId[] {
  return Array.from({ length: view.nodeCount }, (_, node) => node).filter((node) => view.isLost(node));
}
