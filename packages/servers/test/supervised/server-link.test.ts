import { expect, it } from 'vitest';
import { NO_PORT } from '../../src/supervised/launch.ts';
import { answering, QUIET, scriptedLink } from '../scripted/scripted-server.ts';

const NULL_RECEIVER = { onData() {}, onClose() {} };

it.each([
  [80, { listens: [81] }, false],
  [80, { listens: [80] }, true],
  [80, { receives: [80] }, true],
  [NO_PORT, {}, true],
])('with the main port %i and the reply %j, is listening: %s', (port, reply, isListening) => {
  expect(scriptedLink(() => reply, { port }).link.isListening).toBe(isListening);
});

it("sends a receiver's request after the current one", () => {
  const { link } = scriptedLink(answering((bytes) => bytes));
  const received: string[] = [];
  const onData = (bytes: string, connection: number): void => {
    if (bytes === 'first') link.send(connection, 'second');
    received.push(bytes);
  };
  link.send(link.connect({ ...NULL_RECEIVER, onData }), 'first');
  expect(received).toEqual(['first', 'second']);
});

it.each([
  [200, true, 200],
  [400, false, 300],
])('moves the clock toward %i µs, by at most its limit', (wantedMicros, isDone, nowMicros) => {
  const { link } = scriptedLink(({ monotonicMicros }) => ({ wakeMicros: monotonicMicros + 100 }));
  expect([link.runUntil(() => link.nowMicros === wantedMicros, 300), link.nowMicros]).toEqual([isDone, nowMicros]);
});

it('sends nothing between an exit and the next boot, whose time may depend on the seed', () => {
  const { link, requests } = scriptedLink(() => ({ exit: { code: 0, log: '' }, wakeMicros: 5 }));
  link.tick();
  expect(link.wakeMicros).toBeNull();
  link.boot(20_007, true);
  expect(requests).toMatchObject([{ operation: 'boot', monotonicMicros: 7, wallMicros: 7 }]);
});

it("refuses the server's own connections by default", () => {
  const connects = [{ connection: 9, peer: { address: '10.0.0.2', port: 80 } }];
  const { link, requests } = scriptedLink(({ operation }) => (operation === 'tick' ? { connects } : {}));
  link.tick();
  expect(requests.at(-1)).toMatchObject({ operation: 'close', connection: 9 });
});

it('numbers its connections, and is not changed by a branch', () => {
  const { link, requests } = scriptedLink();
  expect([
    link.connect(NULL_RECEIVER),
    link.branch(() => QUIET).connect(NULL_RECEIVER),
    link.connect(NULL_RECEIVER, 81),
  ]).toEqual([0, 1, 1]);
  expect(requests.map(({ bytes }) => bytes)).toEqual(['127.0.0.1 20000 80', '127.0.0.1 20001 81']);
});
