/** Describes the events of Raft nodes, for the story of a failure. */
import { isVoter, type RaftMessage, type RaftState } from '@barksim/barkfs-nodes/raft';
import type { Narrator } from '@barksim/authoring/protocols';
import { describeElection } from './elections.ts';
import {
  describeAck,
  describeCommit,
  describeLog,
  describeProgress,
  describeRestart,
  describeSnapshot,
  describeStandstill,
} from './replication.ts';
import { isRoutine, nameMessage } from './messages.ts';
import { describeRequests } from './requests.ts';
import { describeCommand, logOf, roleOf } from './words.ts';

export const raftNarrator: Narrator<RaftState, RaftMessage> = {
  event(event) {
    if (event.hasBooted) return [describeRestart(event)];
    const facts = [
      describeElection(event),
      describeLog(event),
      describeAck(event),
      describeProgress(event),
      describeCommit(event),
      describeSnapshot(event),
      ...describeStandstill(event),
      ...describeRequests(event),
    ];
    return facts.flatMap((fact) => (fact === undefined ? [] : [{ ...fact, text: `${event.node} ${fact.text}` }]));
  },
  message: nameMessage,
  isRoutine,
  node(state) {
    if (state.isRetired) return 'has lost its disk';
    const { role, currentTerm, commitIndex, configuration, self } = state;
    const voting = isVoter(configuration, self) ? '' : ', not a voter';
    return `${role} of term ${currentTerm}${voting}, log ${logOf(state)}, committed up to ${commitIndex}`;
  },
  role: roleOf,
};

export const keyValueClientNarrator: Narrator = { operation: describeCommand };
