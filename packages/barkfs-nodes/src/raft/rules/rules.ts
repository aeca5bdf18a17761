/**
 * Raft's protocol decisions, as a table of functions. The program calls them through this table, so that any one of
 * them can be replaced to inject a known bug. Every export of the other files in this directory is a rule.
 */
import * as checkQuorum from './check-quorum.ts';
import * as commit from './commit.ts';
import * as election from './election.ts';
import * as membership from './membership.ts';
import * as persistence from './persistence.ts';
import * as preVote from './pre-vote.ts';
import * as reads from './reads.ts';
import * as replication from './replication.ts';
import * as snapshot from './snapshot.ts';
import * as sessions from './sessions.ts';
import * as transfer from './transfer.ts';

export const correctRaftRules = {
  ...election,
  ...preVote,
  ...checkQuorum,
  ...transfer,
  ...reads,
  ...replication,
  ...commit,
  ...membership,
  ...persistence,
  ...snapshot,
  ...sessions,
} as const;

export type RaftRules = { readonly [Rule in keyof typeof correctRaftRules]: (typeof correctRaftRules)[Rule] };
