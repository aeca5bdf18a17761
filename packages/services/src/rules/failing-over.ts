/** Adjusts deadlines and reports for runs in which a replicated server permanently loses a member. */
import { findMachine } from '@barksim/processes';
import { SECOND, type Deadline, type Micros, type NodeId, type WorldView } from '@barksim/sim-core';
import { isLostMember } from '../faults/kinds/lost-member.ts';
import { watchedOf, type WatchedProcess } from '../watch/watched-process.ts';

/**
 * How much time, and how many connection attempts, a process is allowed before it must give up on a lost member. The
 * normal recovery limit is too lenient, because it would accept a pool in which each connection fails a request before
 * it switches servers (postgres.js #815).
 */
const MIN_WAIT = { micros: 30 * SECOND, connections: 5 };

/** Returns an explanation to append to a finding, or undefined if no member is lost. */
export function explainLoss(view: WorldView): string | undefined {
  const names = listLostMembers(view).map((node) => view.nameOf(node));
  if (names.length === 0) return undefined;
  const [stuck] = listStuck(view, MIN_WAIT.micros, 1);
  const client = stuck === undefined ? '' : `, but ${stuck.hostName} has not tried any other cluster member`;
  const advice = "If your service is not meant to fail over, set `faults: { except: ['lost-member'] }`";
  return `${names.join(' and ')} went down permanently${client}. ${advice}`;
}

/**
 * Wraps a deadline so that its failure mentions the lost member, and so that it stops waiting for a process that keeps
 * retrying that member.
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

/** Whether a process that keeps calling a lost member has had time to fail over, allowing for its slowest timer. */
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
  const running = listNodes(view).filter((node) => view.isUp(node));
  return running.flatMap((node) => {
    const sinceMicros = view.monotonicClockOf(node) - withinMicros;
    const processes = (findMachine(view.stateOf(node))?.lives ?? []).map(({ guest }) => watchedOf(guest));
    return processes.filter(
      ({ options, callHistory }) =>
        options.isReadyMade !== true &&
        lost.some((member) => callHistory.countLoneAttempts(member, sinceMicros) >= connections),
    );
  });
}

function listLostMembers(view: WorldView): NodeId[] {
  return listNodes(view).filter((node) => isLostMember(view.stateOf(node)));
}

function listNodes({ nodeCount }: WorldView): NodeId[] {
  return Array.from({ length: nodeCount }, (_, node) => node);
}
