import { runSeed } from '@barksim/sim-core';
import { describe, expect, it } from 'vitest';
import { IS_LONG_RUN, sized } from '../../../../test-kit.ts';
import { registerSwarm } from '../../src/register/index.ts';
import { registerZoo } from '../../src/register/zoo.ts';

describe('register/swarm', () => {
  it('finds no violation with one unreliable disk', () => {
    const effects = new Set<string>();
    for (let seed = 0; seed < sized(15, 120); seed += 1) {
      const report = runSeed(registerSwarm, `register ${seed}`);
      expect([report.seed, report.verdict, report.violations]).toEqual([report.seed, 'pass', []]);
      for (const name of Object.keys(report.coverage)) effects.add(name);
    }
    if (!IS_LONG_RUN) return;
    const forgets = [
      'crash-and-wipe',
      'wipe-disk',
      'rollback-disk',
      'sync-lies',
      'sync-fails',
      'bit-rot',
      'latent-sector',
      'misdirected-write',
      'misdirected-read',
    ];
    expect([...effects]).toEqual(
      expect.arrayContaining([...forgets.map((kind) => `effect/${kind}`), 'register/unsound']),
    );
  });

  it.each(registerZoo.map((bug) => [bug.id, bug] as const))(
    'finds %s within 300 seeds by an expected property, and reproduces it from the plan',
    (id, bug) => {
      let isFound = false;
      for (let seed = 0; seed < 300 && !isFound; seed += 1) {
        const first = runSeed(registerSwarm, `${seed}`, { bug: id });
        if (first.verdict === 'pass') continue;
        isFound = true;
        expect(bug.expectedProperties).toContain(first.violations[0]!.property);
        const again = runSeed(registerSwarm, `${seed}`, { bug: id, plan: JSON.parse(JSON.stringify(first.plan)) });
        expect([again.violations, again.fingerprint]).toEqual([first.violations, first.fingerprint]);
      }
      expect(isFound).toBe(true);
    },
  );

  it('reports a wrong result where a client got it, not at the end of the run', () => {
    const { violations, events, lastEvents } = runSeed(registerSwarm, '89', { bug: 'A1', lastEvents: 1 });
    const [violation] = violations;
    expect(violation!.property).toBe('linearizable');
    expect(violation!.eventIndex).toBeLessThan(events);
    expect(lastEvents.every(({ i }) => i === violation!.eventIndex)).toBe(true);
    expect(lastEvents.filter(({ kind }) => kind === 'return')).toMatchObject([
      { node: expect.stringMatching(/^c/), type: 'ok' },
    ]);
  });

  it('rejects an unknown bug', () => {
    expect(() => runSeed(registerSwarm, '1', { bug: 'R1' })).toThrow(/R1/);
  });
});
