import { expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { callFromEventLoop, runSeed } from '@barksim/sim-core';
import { processOf, runPrograms } from './support/run-programs.ts';

it('gives each process its own time zone', async () => {
  const main = `setTimeout(() => console.log(new Date(0).toTimeString()), 10);`;
  const before = new Date(0).toString();
  const { output } = await runPrograms({
    byOption: processOf('main', main, { env: { TZ: 'Asia/Tokyo' } }),
    byItself: `process.env.TZ = 'America/Lima'; ${main}`,
    without: main,
  });
  expect(output).toEqual({
    byOption: ['09:00:00 GMT+0900 (Japan Standard Time)'],
    byItself: ['19:00:00 GMT-0500 (Peru Standard Time)'],
    without: ['00:00:00 GMT+0000 (Coordinated Universal Time)'],
  });
  expect(new Date(0).toString()).toBe(before);
});

it('refuses a time zone that is given as a rule', async () => {
  const { output } = await runPrograms(
    { main: `try { new Date().getHours(); } catch {}` },
    { env: { TZ: 'CET-1CEST' } },
  );
  expect(output['main']).toEqual(['barksim refused the time zone rule TZ=CET-1CEST']);
});

it('starts at the date of the scenario', async () => {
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

it('rejects a start date that depends on the time zone of the machine', () => {
  const options = { name: 'local', nodes: { main: processOf('main', '') }, startDate: '2026-03-29T00:59' };
  expect(() => defineScenario(options)).toThrow(/invalid `startDate` 2026-03-29T00:59: expected .* with a time zone/);
});
