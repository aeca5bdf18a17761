import { describe, expect, it } from 'vitest';
import { didYouMean, similarNames } from '../../src/validation/did-you-mean.ts';

const SCENARIOS = ['raft/swarm', 'raft/steady', 'barkfs/swarm', 'barkfs/tour'];

describe('similarNames', () => {
  it.each([
    ['raft/swrm', ['raft/swarm']],
    ['raft/sawrm', ['raft/swarm']],
    ['RAFT/SWARM', ['raft/swarm']],
    ['swarm', ['raft/swarm', 'barkfs/swarm']],
    ['barkfs/t', ['barkfs/tour']],
    ['zookeeper', []],
    ['', []],
  ])('of %j are %j', (typed, names) => {
    expect(similarNames(typed, SCENARIOS)).toEqual(names);
  });
});

describe('didYouMean', () => {
  it('lists the similar names', () => {
    expect(didYouMean('swarm', SCENARIOS)).toBe('; did you mean raft/swarm or barkfs/swarm?');
    expect(didYouMean('zookeeper', SCENARIOS)).toBe('');
  });
});
