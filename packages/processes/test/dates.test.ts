import { expect, it } from 'vitest';
import { findDateChanges } from '../src/globals/date-changes.ts';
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

it("finds a time zone's midnights and daylight saving transitions", () => {
  const changes = findDateChanges('America/New_York');
  expect(changes.map(({ millis, name }) => `${new Date(millis).toISOString().slice(0, 16)} ${name}`)).toEqual(
    [
      '2023-11-16T05:00 midnight',
      '2023-12-01T05:00 the end of a month',
      '2024-01-01T05:00 the end of a year',
      '2024-02-29T05:00 February 29',
      '2023-11-05T06:00 summer time ends',
      '2023-11-06T05:00 the end of the day on which summer time ends',
      '2024-03-10T07:00 summer time begins',
      '2024-03-11T04:00 the end of the day on which summer time begins',
    ].map((change) => `${change} in America/New_York`),
  );
});
