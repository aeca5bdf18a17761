import { FAULT_DEFINITIONS, SeededStreams } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { scenarios } from '../../src/catalog.ts';

const SEEDS = 400;

const swarms = scenarios
  .filter(({ name }) => name.endsWith('/swarm'))
  .map((swarm) => {
    const drawn = new Set<string>();
    for (let seed = 0; seed < SEEDS; seed += 1) {
      for (const { kind } of swarm.draw(new SeededStreams(`every kind ${seed}`)).faults) drawn.add(kind);
    }
    return { ...swarm, drawn };
  });

it('the swarms draw each common kind of fault for state machines, except three that Raft and BarkFS cannot survive', () => {
  const kinds = FAULT_DEFINITIONS.filter(({ needs, isOptional }) => needs === undefined && isOptional !== true).map(
    ({ kind }) => kind,
  );
  expect(kinds.filter((kind) => !swarms.some(({ drawn }) => drawn.has(kind)))).toEqual([
    'misdirected-write',
    'rollback-disk',
    'sync-lies',
  ]);
});

it.each(swarms)('$name expects coverage of every kind that it draws', ({ drawn, expectedCoverage }) => {
  expect([...drawn].filter((kind) => !expectedCoverage.includes(`fault/${kind}`))).toEqual([]);
});
