/** Tests stepping across `await` and callbacks, which only occur in processes. */
import { expect, it } from 'vitest';
import type { Direction, StepKind } from '../../src/lines/line-types.ts';
import { Column, StopLog } from '../../src/lines/stop-log.ts';

/** Each stop has its own stretch and event. Stops in the same function belong to one call. */
const STOPS: readonly { name: string; caller?: number; scheduler?: number; sender?: number }[] = [
  { name: 'client' }, // 0: await fetch(…)
  { name: 'handler', sender: 0 }, // 1: await load()
  { name: 'load', caller: 1 }, // 2: await transaction(body)
  { name: 'unrelated' }, // 3
  { name: 'body', scheduler: 2 }, // 4
  { name: 'load' }, // 5: return
  { name: 'handler' }, // 6: response.end()
  { name: 'client', sender: 6 }, // 7
];

const log = new StopLog();
for (const [stop, { name, caller = -1, scheduler, sender }] of STOPS.entries()) {
  log.lines.push(10 + stop);
  for (const column of [log.stretches, log.functionIds, log.firstStops]) column.push(stop);
  log.functions.push({ file: 'app.js', functionName: name, node: 'app' });
  log.previous.push(STOPS.findLastIndex((other, at) => other.name === name && at < stop));
  log.next.push(STOPS.findIndex((other, at) => other.name === name && at > stop));
  log.firstStretches.push(STOPS.findIndex((other) => other.name === name));
  log.callers.push(caller);
  if (scheduler !== undefined) log.schedulers.set(stop, scheduler);
  if (sender === undefined) continue;
  log.senders.set(stop, sender);
  log.receivers.set(sender, stop);
}
log.requests.add(0);

it.each<[StepKind, Direction, number, number]>([
  ['over', 'forward', 0, 7],
  ['over', 'forward', 3, 4],
  ['over', 'forward', 4, 5],
  ['over', 'forward', 7, -1],
  ['into', 'forward', 2, 4],
  ['out', 'forward', 2, 6],
  ['out', 'forward', 1, 7],
  ['message', 'forward', 6, 7],
  ['message', 'forward', 1, -1],
  ['over', 'back', 3, 2],
  ['over', 'back', 7, 0],
  ['into', 'back', 5, 4],
  ['into', 'back', 6, 5],
  ['into', 'back', 7, 6],
  ['out', 'back', 5, 1],
  ['out', 'back', 3, -1],
  ['message', 'back', 5, 0],
  ['message', 'back', 7, 6],
])('a step %s %s from stop %i ends at %i', (kind, direction, from, to) => {
  expect(log.step(from, kind, direction)).toBe(to);
});

it.each([
  [4, ['callback load', 'call handler', 'message client']],
  [5, ['await handler', 'message client']],
])('the stack below stop %i is %j', (stop, frames) => {
  expect(
    log
      .stack(stop)
      .slice(1)
      .map(({ link, functionName }) => `${link} ${functionName}`),
  ).toEqual(frames);
});

it('a step leaves its callers only if none of them is waiting', () => {
  expect([...STOPS.keys()].filter((stop) => log.leavesCallers(stop, 'over'))).toEqual([3, 7]);
});

it.each([
  [2, 'app', 2],
  [7, 'app', 2],
  [1, 'app', -1],
  [7, 'other', -1],
])('up to event %i, line 12 of %s is stop %i', (event, node, stop) => {
  expect(log.findLine(event, { node, file: 'app.js', line: 12 })).toBe(stop);
});

it('a column keeps its values when it grows', () => {
  const column = new Column();
  for (let value = 0; value < 1_030; value += 1) column.push(value);
  expect([column.at(5), column.at(1_029)]).toEqual([5, 1_029]);
});
