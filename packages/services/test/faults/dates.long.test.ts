import { describe, expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { firstViolatedWith, runsWith, violatedIn } from '../support/campaign.ts';
import { processOf } from '../support/run-programs.ts';

it("starts at the scenario's start date", async () => {
  const program = `for (const millis of [100, 6_000]) setTimeout(() => console.log(new Date().getHours()), millis);`;
  const main = processOf('main', program, { env: { TZ: 'Europe/Paris' } });
  const scenario = defineScenario({ name: 'summer', nodes: { main }, faults: [], startDate: '2026-03-29T00:59:55Z' });
  const hours: number[] = [];
  await callFromEventLoop(() =>
    runSeed(scenario, '1', {
      trace: ({ kind, data }) => void (kind === 'note' && hours.push(Number.parseInt(data as string))),
    }),
  );
  expect(hours).toEqual([1, 3]);
});

it("rejects a start date that depends on the machine's time zone", () => {
  const options = { name: 'local', nodes: { main: processOf('main', '') }, startDate: '2026-03-29T00:59' };
  expect(() => defineScenario(options)).toThrow(/`startDate` .* is "2026-03-29T00:59"; expected .* with a time zone/);
});

describe('default faults', () => {
  /** The program checks a condition twice a second. */
  const checking = (setup: string, condition: string, options: object = {}) =>
    defineScenario({
      name: 'dates',
      nodes: {
        main: processOf(
          'main',
          `import { always } from 'barksim/inside'; ${setup}; setInterval(() => always(${condition}, 'right'), 500);`,
          { env: { TZ: 'Europe/Paris' } },
        ),
      },
      ...options,
    });

  it('catch a duration measured with the wall clock, but not with the monotonic clock', async () => {
    const measuring = (now: string) => checking(`new Date(); let last = ${now}`, `last <= (last = ${now})`);
    expect(await firstViolatedWith('clock-step', measuring('Date.now()'))).toBe('right');
    expect(violatedIn(await runsWith('clock-step', measuring('performance.now()'), 8))).toEqual([]);
  });

  it('catch a program that caches its time zone offset, and pass one that does not', async () => {
    const offset = 'new Date().getTimezoneOffset()';
    const condition = `new Date(Date.now() - offset() * 60_000).getUTCHours() === new Date().getHours()`;
    const keeping = checking(`const first = ${offset}; const offset = () => first`, condition);
    expect(await firstViolatedWith('start-date', keeping)).toBe('right');
    expect(violatedIn(await runsWith('start-date', checking(`const offset = () => ${offset}`, condition), 16))).toEqual(
      [],
    );
  });

  it('keep the start date if the scenario sets it or the program never reads the date', async () => {
    expect(await runsWith('start-date', checking('new Date()', 'true', { startDate: '2026-01-01' }), 1)).toEqual([]);
    expect(await runsWith('start-date', checking('', 'true'), 1)).toEqual([]);
  });
});
