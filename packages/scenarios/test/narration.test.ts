/** Tests the notes and turning points that complete runs of the built-in scenarios produce. */
import { RunModel, findTurningPoints } from '@barksim/debugger';
import { runSeed, Timeline } from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { sampled, searchSeeds, SLOW } from '../../../testing/test-kit.ts';
import { findScenario, scenarios } from '../src/catalog.ts';

/** Returns the notes and turning points of a run. */
function narrate(name: string, options: { untilMicros?: number } = {}, seed = '0'): string {
  const scenario = findScenario(name)!;
  const lines: { eventIndex: number; text: string }[] = [];
  const { plan } = runSeed(scenario, seed, {
    ...options,
    peek: ({ kind, i, data }) => kind === 'note' && lines.push({ eventIndex: i, text: String(data) }),
  });
  lines.push(...findTurningPoints(new RunModel(new Timeline(scenario, seed, { ...options, plan }))));
  lines.sort((one, other) => one.eventIndex - other.eventIndex);
  return lines.map(({ text }) => text).join('\n');
}

it.each(sampled(scenarios, 1))('describes what the nodes in $name do', ({ name }) => {
  // Incident programs are small and can go a long time without logging anything.
  const text = narrate(name, name.startsWith('incident/') ? {} : { untilMicros: 1_200_000 });
  expect(text).not.toBe('');
  expect(text).not.toMatch(/undefined|\bnode \d/);
});

it('mentions the two primaries in barkfs/clock-drift', SLOW, async () => {
  const text = await searchSeeds(
    (seed) => narrate('barkfs/clock-drift', { untilMicros: 5_500_000 }, seed),
    (each) => each.includes('primaries'),
    30,
  );
  expect(text).toMatch(/cs\d is one of two primaries of chunk \d+: cs\d still trusts its lease/);
});

it('narrates the BarkFS tour from the partition to the repair of a corrupt replica', SLOW, () => {
  const steps = [
    'writes 1536 bytes',
    'becomes primary',
    'declares cs\\d dead',
    'copies chunk',
    'two primaries',
    'deletes its replica',
    'becomes leader of term 2',
    'corrupt',
    'copies chunk',
    'has read the whole file',
  ];
  expect(narrate('barkfs/tour')).toMatch(new RegExp(steps.join('.*'), 's'));
});
