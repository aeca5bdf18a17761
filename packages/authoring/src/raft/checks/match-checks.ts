/** Checks a leader's match indexes (§5.3). */
import { describeEntryAt, holds, termAt } from './known-node.ts';
import { NO_TERM } from '../view-reader.ts';
import type { RaftView } from '../views.ts';
import type { WatchedRun } from './watched-run.ts';

export function checkMatchIndexes(run: WatchedRun, leader: number, view: RaftView): void {
  for (let peer = 0; peer < run.reader.count; peer += 1)
    checkMatchIndex(run, leader, peer, view.matchIndex, view.nextIndex);
}

export function checkMatchIndex(
  run: WatchedRun,
  leader: number,
  peer: number,
  matchIndex: RaftView['matchIndex'],
  nextIndex: RaftView['nextIndex'],
): void {
  const { reader, memory } = run;
  const known = memory.nodes[leader]!;
  const before = known.matchIndex[peer]!;
  // 0 means that nothing matches yet, even in most zero-based logs.
  const match = Math.max(reader.progress(leader, 'matchIndex', matchIndex, peer) ?? 0, 0);
  const next = reader.progress(leader, 'nextIndex', nextIndex, peer) ?? match + 1;
  if (peer === leader || (match === before && (next > match || match === 0))) return;
  known.matchIndex[peer] = match;
  const problem = findProblem(run, leader, peer, before, next);
  if (problem === undefined) return;
  const claim = `${run.name(leader)} has match index ${match} for ${run.name(peer)} in term ${known.term}`;
  run.violation('raft/match-index', `${claim}, but ${problem}`, [leader, peer]);
}

function findProblem(run: WatchedRun, leader: number, peer: number, before: number, next: number): string | undefined {
  const { nodes, seesAcks } = run.memory;
  const known = nodes[leader]!;
  const follower = nodes[peer]!;
  const match = known.matchIndex[peer]!;
  if (run.kit.followsFigure2 === true) {
    if (match < before) return follower.hasEverLostData ? undefined : `it was ${before} before`;
    if (next <= match) return `its next index for that node is only ${next}`;
  }
  // A match index that didn't increase doesn't need to be checked again.
  if (match <= before) return undefined;
  if (match > known.lastIndex) return `its own log ends at entry ${known.lastIndex}`;
  if (seesAcks && follower.vagueAckTerm < known.term) {
    const acked = follower.ackedTerm === known.term ? follower.ackedIndex : 0;
    if (match <= acked || follower.ackedTerm > known.term) return undefined;
    return `${run.name(peer)} has acknowledged ${acked > 0 ? `only entry ${acked}` : 'no entry'} in that term`;
  }
  const term = termAt(known, match);
  const mayHaveLost = !follower.isKnown || follower.term > known.term || follower.hasEverLostData;
  if (term === NO_TERM || mayHaveLost || holds(follower, match, term)) return undefined;
  return `${run.name(peer)} does not hold that entry: ${describeEntryAt(follower, match)}`;
}
