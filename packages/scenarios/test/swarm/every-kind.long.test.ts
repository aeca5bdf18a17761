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

it("the swarms draw every standard state machine fault, except three that Raft and BarkFS can't survive", () => {
  const onRequest = ['call-fault', 'lost-member', 'clock-reset'];
  const standard = FAULT_DEFINITIONS.filter(({ kind, needs }) => needs === undefined && !onRequest.includes(kind));
  const kinds = standard.map(({ kind }) => kind);
  expect(kinds.filter((kind) => !swarms.some(({ drawn }) => drawn.has(kind)))).toEqual([
    'misdirected-write',
    'rollback-disk',
    'sync-lies',
  ]);
});

it.each(swarms)('$name expects coverage of every kind that it draws', ({ drawn, expectedCoverage }) => {
  expect([...drawn].filter((kind) => !expectedCoverage.includes(`fault/${kind}`))).toEqual([]);
});
