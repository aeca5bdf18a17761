import { expect, it } from 'vitest';
import { compareSnapshots, NO_NOISE } from '../../src/serial-runs/snapshots/compare.ts';
import type { Cell, Snapshot } from '../../src/serial-runs/snapshots/snapshot.ts';
import { learnTimes, OTHER_DATE_MILLIS } from '../../src/serial-runs/snapshots/times.ts';

const MINUTE = 60_000;
const DAY = 86_400_000;
const NOW = Date.parse('2030-05-05T10:04:10.123Z');
const iso = (millis: number) => new Date(millis).toISOString();
const db = (...cells: Cell[]): Snapshot => ({ nodes: { db: { t: cells.map((at) => ({ at })) } }, unreadable: {} });

function differs(seen: Snapshot, expected: Snapshot, fromMillis = NOW): boolean {
  const noise = {
    ...NO_NOISE,
    times: ['db.t.at', 'db.t.at.ends'],
    span: { fromMillis, untilMillis: fromMillis + 2 * MINUTE },
  };
  return compareSnapshots(seen, expected, noise).rows.length > 0;
}

it.each<[string, (millis: number) => Cell]>([
  ['ISO', iso],
  ['timestamptz', (millis) => `${iso(millis).replace('T', ' ').slice(0, -1)}456+00`],
  ['datetime', (millis) => iso(millis).replace('T', ' ').slice(0, 19)],
  ['date', (millis) => iso(millis).slice(0, 10)],
  ['HTTP', (millis) => new Date(millis).toUTCString()],
  ['seconds', (millis) => Math.floor(millis / 1000)],
  ['milliseconds', (millis) => String(millis)],
  ['microseconds', (millis) => millis * 1000],
  ['JSON', (millis) => ({ ends: [millis] })],
])('recognizes a timestamp as %s, and distinguishes a lost day from a later clock read', (_name, write) => {
  const old = write(NOW - 99 * DAY);
  expect(learnTimes(db(old, write(NOW)), db(old, write(NOW + OTHER_DATE_MILLIS + 40)))).toHaveLength(1);
  expect(differs(db(write(NOW)), db(write(NOW + MINUTE)))).toBe(false);
  expect(differs(db(write(NOW)), db(write(NOW + DAY)))).toBe(true);
});

it('does not treat ids or jittered times as timestamps', () => {
  expect(learnTimes(db(NOW), db(NOW + OTHER_DATE_MILLIS + 7 * MINUTE))).toEqual([]);
  expect(learnTimes(db('100001'), db('200001'))).toEqual([]);
});

it('accepts the next day in a run that crosses midnight', () => {
  expect(differs(db('2030-05-05'), db('2030-05-06'), Date.parse('2030-05-05T23:59:00Z'))).toBe(false);
});
