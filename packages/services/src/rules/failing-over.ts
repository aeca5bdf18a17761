/** Judges a run that has lost a member of a replicated server, and says so in its reports. */
import { findMachine } from '@barksim/processes';
import { SECOND, type Deadline, type Micros, type NodeId, type WorldView } from '@barksim/sim-core';
import { isLostMember } from '../faults/kinds/lost-member.ts';
import { watchedOf, type WatchedProcess } from '../watch/watched-process.ts';

/**
 * A process gets at least this time, and this many connections to a lost member, before it must try another one. The usual
 * time to recover would pass a pool in which each connection fails a request before it moves on (postgres.js #815).
 */
const LEAST_PATIENCE = { micros: 30 * SECOND, connections: 5 };

/** Returns the sentences that follow a problem, or undefined if no member is lost. */
export function explainLoss(view: WorldView): string | undefined {
  const names = listLostMembers(view).map((node) => view.nameOf(node));
  if (names.length === 0) return undefined;
  const [stuck] = listStuck(view, LEAST_PATIENCE.micros, 1);
  const client = stuck === undefined ? '' : `, but ${stuck.hostName} still tries no other member`;
  const advice = "If your service is not meant to fail over, set `faults: { except: ['lost-member'] }`";
  return `${names.join(' and ')} will not return${client}. ${advice}`;
}

/** Returns a check that names the lost member when it fails, and that does not wait for a process which is stuck on it. */
export function withoutLostMember(deadline: Deadline): Deadline {
  const { check, patience } = deadline;
  return {
    ...deadline,
    check(view) {
      const [seen, loss] = [check(view), explainLoss(view)];
      return seen === undefined || loss === undefined ? seen : `${seen}${seen.includes('\n') ? '\n' : '. '}${loss}`;
    },
    ...(patience && {
      patience: {
        ...patience,
        isExhausted: (view, waitedMicros, events) =>
          patience.isExhausted?.(view, waitedMicros, events) === true ||
          (!patience.isBound && hasHadItsTime(view, waitedMicros)),
      },
    }),
  };
}

/** A timer may still move a process to another member, such as that of a health check. */
function hasHadItsTime(view: WorldView, waitedMicros: Micros): boolean {
  return listStuck(view, waitedMicros, LEAST_PATIENCE.connections).some(
    ({ longestTimerMicros }) => waitedMicros >= Math.max(LEAST_PATIENCE.micros, 2 * longestTimerMicros),
  );
}

/** Returns the user's processes that have lately opened this many connections to a lost member, and used none of its peers. */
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
