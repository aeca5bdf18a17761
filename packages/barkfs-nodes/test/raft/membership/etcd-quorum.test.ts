/** Runs etcd's test cases for majorities and joint majorities (etcd-io/raft, `quorum/testdata`). */
import { expect } from 'vitest';
import { votersOnly } from '../../../src/raft/membership/configuration.ts';
import type { Configuration } from '../../../src/raft/membership/configuration.ts';
import { hasJointMajority, jointIndex, majorityIndex } from '../../../src/raft/membership/quorum.ts';
import type { Command } from './datadriven.ts';
import { testFilesOfEtcd } from './datadriven.ts';

function run(command: Command): string {
  const voters = idsOf(command, 'cfg');
  const isJointCase = command.args.has('cfgj');
  const outgoing = command.args.get('cfgj')?.[0] === 'zero' ? [] : idsOf(command, 'cfgj');
  const configuration: Configuration = { ...votersOnly(voters), outgoing: votersOnly(outgoing).voters };
  const ids = [...new Set([...voters, ...outgoing])];
  if (command.name === 'vote') {
    // Our nodes never give up on an election early. It's lost if even the missing votes couldn't win it.
    const isWonWith = (...ballots: string[]): boolean => {
      const votes: boolean[] = [];
      ids.forEach((id, at) => (votes[id] = ballots.includes(command.args.get('votes')![at]!)));
      return hasJointMajority(configuration, votes);
    };
    if (isWonWith('y')) return 'VoteWon';
    return isWonWith('y', '_') ? 'VotePending' : 'VoteLost';
  }
  expect(command.name).toBe('committed');
  const texts = command.args.get('idx') ?? [];
  const matchIndex: number[] = [];
  const known = new Set<number>();
  ids.forEach((id, at) => {
    matchIndex[id] = texts[at] === '_' ? 0 : Number(texts[at]);
    if (texts[at] !== '_') known.add(id);
  });
  const index = isJointCase ? jointIndex(configuration, matchIndex) : majorityIndex(configuration.voters, matchIndex);
  // An empty second set of voters must not change the result.
  if (!isJointCase) expect(jointIndex(configuration, matchIndex)).toBe(index);
  expect(
    jointIndex({ ...configuration, voters: configuration.outgoing, outgoing: configuration.voters }, matchIndex),
  ).toBe(index);
  return describeIndices(ids, matchIndex, known) + (index === Infinity ? '∞' : index);
}

function idsOf(command: Command, name: string): number[] {
  return (command.args.get(name) ?? []).map(Number);
}

/** Formats the match indexes like `MajorityConfig.Describe` in etcd. */
function describeIndices(ids: readonly number[], matchIndex: readonly number[], known: ReadonlySet<number>): string {
  if (ids.length === 0) return '<empty majority quorum>';
  const byIndex = [...ids].sort((a, b) => matchIndex[a]! - matchIndex[b]! || a - b);
  const bars = new Map<number, number>();
  for (const id of ids)
    bars.set(
      id,
      byIndex.findIndex((other) => matchIndex[other] === matchIndex[id]),
    );
  let text = `${' '.repeat(ids.length)}    idx\n`;
  for (const id of [...ids].sort((a, b) => a - b)) {
    const bar = bars.get(id)!;
    text += known.has(id) ? `${'x'.repeat(bar)}>${' '.repeat(ids.length - bar)}` : `?${' '.repeat(ids.length)}`;
    text += ` ${String(matchIndex[id]).padStart(5)}    (id=${id})\n`;
  }
  return text;
}

testFilesOfEtcd('quorum', () => run);
