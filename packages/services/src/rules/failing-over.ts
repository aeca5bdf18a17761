/** Says in the reports of a run that it has lost a member of a replicated server. */
import { findMachine } from '@barksim/processes';
import { type Deadline, type NodeId, type WorldView } from '@barksim/sim-core';
import { isLostMember } from '../faults/kinds/lost-member.ts';
import { watchedOf, type WatchedProcess } from '../watch/watched-process.ts';

/** Returns the sentences that follow a problem, or undefined if no member is lost. */
export function explainLoss(view: WorldView): string | undefined {
  const names = listLostMembers(view).map((node) => view.nameOf(node));
  if (names.length === 0) return undefined;
  const [stuck] = listStuck(view);
  const client = stuck === undefined ? '' : `, but ${stuck.hostName} still calls it`;
  const advice = "If your service is not meant to fail over, set `faults: { except: ['lost-member'] }`";
  return `${names.join(' and ')} will not return${client}. ${advice}`;
}

/** Returns a check that names the lost member when it fails. */
export function withoutLostMember(deadline: Deadline): Deadline {
  const { check } = deadline;
  return {
    ...deadline,
    check(view) {
      const [seen, loss] = [check(view), explainLoss(view)];
      return seen === undefined || loss === undefined ? seen : `${seen}${seen.includes('\n') ? '\n' : '. '}${loss}`;
    },
  };
}

/** Returns the user's processes whose last call to a replicated server has gone to its lost member. */
function listStuck(view: WorldView): WatchedProcess[] {
  const lost = listLostMembers(view);
  return listNodes(view)
    .flatMap((node) => (view.isUp(node) ? (findMachine(view.stateOf(node))?.lives ?? []) : []))
    .map(({ guest }) => watchedOf(guest))
    .filter(
      ({ options, callHistory }) => options.isReadyMade !== true && lost.some((id) => callHistory.isLastPeer(id)),
    );
}

function listLostMembers(view: WorldView): NodeId[] {
  return listNodes(view).filter((node) => isLostMember(view.stateOf(node)));
}

function listNodes({ nodeCount }: WorldView): NodeId[] {
  return Array.from({ length: nodeCount }, (_, node) => node);
}
