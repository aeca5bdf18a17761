import { expect, it } from 'vitest';
import { findMoments, guessTimeout } from '../../src/swarm/draw-triggers.ts';
import type { ActivityProfile } from '../../src/swarm/profile.ts';

it('triggers prefer the messages that a run without faults lacks, and take the others for progress', () => {
  const cluster = { groupOf: () => 'server', messageTypesOf: () => ['put', 'ack', 'elect'] };
  const profile = {
    calls: [
      { group: 'client', kind: 'put' },
      { group: 'server', kind: 'ack' },
    ],
    stateMoments: { server: ['grows:log'], client: ['grows:sent'] },
  };
  expect(findMoments(cluster, [0], profile as unknown as ActivityProfile)).toEqual({
    moments: [
      { when: 'sends:ack', isFrequent: true, weight: 1 },
      { when: 'sends:elect', isFrequent: true, weight: 4 },
      { when: 'grows:log', isFrequent: true },
    ],
    progress: ['sends:ack'],
  });
});

it.each([
  [[50, 200, 201], 200],
  [[5, 900], 30],
  [[], 30],
])('with the timeouts %j, faults that end at 1200 are scaled to %i', (timeouts, expected) => {
  expect(guessTimeout(timeouts, 1_200)).toBe(expected);
});
