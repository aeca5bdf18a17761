/** Tests servers that run outside a simulation, for self-tests, tools and real clients. The servers are scripted. */
import { EventEmitter } from 'node:events';
import type net from 'node:net';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { DEFAULT_START_MILLIS } from '@barksim/processes';
import { HOUR, SECOND } from '@barksim/sim-core';
import { LiveServer } from '../../src/live/live-server.ts';
import { withoutSkipped } from '../../src/live/live-setup.ts';
import { runSelfTest } from '../../src/supervised/self-test.ts';
import type { Tap } from '../../src/supervised/server-link.ts';
import { runTool, type LiveClock } from '../../src/supervised/standalone-server.ts';
import { answering, INSTALLATION, output, scriptedSetup, type Script } from '../scripted/scripted-server.ts';

const exit = (code: number) => ({ exit: { code, log: '' } });
const listening = (script: Script) =>
  scriptedSetup(() => (request) => ({ listens: [80], ...script(request) })).prepare();

function connect(script: Script, tap: Tap = {}, clock: LiveClock = 'virtual') {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const server = new LiveServer(listening(script), clock);
  const received: string[] = [];
  const client = Object.assign(new EventEmitter(), {
    write: (bytes: string) => received.push(bytes),
    end() {},
    destroy: () => received.push('destroyed'),
  });
  server.serve(client as unknown as net.Socket, tap);
  return { server, client, received };
}

describe('a live server', () => {
  it('passes bytes through the tap until the client disconnects', () => {
    const tap: Tap = { adaptInput: (bytes) => `${bytes} in`, adaptOutput: (bytes) => `${bytes} out` };
    const { server, client, received } = connect(
      answering((bytes) => `${bytes} server`),
      tap,
    );
    client.emit('data', Buffer.from('ping'));
    expect([received, server.hasClients]).toEqual([['ping in server out'], true]);
    client.emit('close');
    expect(server.hasClients).toBe(false);
  });

  it.each([
    ['virtual', undefined, []],
    ['virtual', 'a query', ['1', '2']],
    ['wall', undefined, ['1', '2']],
  ] as const)('on the %s clock, while a client waits for %s, wakes at the seconds %j', (clock, running, seconds) => {
    const script: Script = ({ operation, monotonicMicros }) => ({
      wakeMicros: monotonicMicros + SECOND,
      ...(operation === 'tick' && output(0, String(monotonicMicros / SECOND))),
    });
    const { received } = connect(script, { describeRunning: () => running }, clock);
    vi.advanceTimersByTime(2_500);
    expect(received).toEqual(seconds);
  });

  it('starts its virtual clock an hour before a run', () => {
    const { server, client, received } = connect(({ bytes, wallMicros }) =>
      bytes === 'time' ? output(0, String(wallMicros)) : {},
    );
    server.passTime(5);
    client.emit('data', Buffer.from('time'));
    expect(received).toEqual([String(DEFAULT_START_MILLIS * 1_000 - HOUR + 5)]);
  });

  it.each([
    ['', 'does not start'],
    ['reply', 'failed'],
  ])('drops its clients if it exits after the output %j, and says that it %s', (reply, message) => {
    const { server, client, received } = connect(({ bytes }) =>
      bytes === 'ping' ? { ...output(0, reply), ...exit(1) } : {},
    );
    client.emit('data', Buffer.from('ping'));
    expect(received).toEqual(['destroyed']);
    expect(() => server.check()).toThrow(message);
  });

  it('fails if it never listens or does not exit on its stop signal', () => {
    expect(() => new LiveServer(scriptedSetup(() => () => ({})).prepare(), 'virtual')).toThrow(
      'never listens on port 80',
    );
    const { server } = connect(({ argument }) => (argument === 2 ? exit(0) : {}));
    expect(() => server.shutDown('SIGTERM')).toThrow('does not exit on SIGTERM');
    expect(server.shutDown('SIGINT')).toEqual(new Map());
  });

  it('leaves out the skipped files', () => {
    expect(withoutSkipped(['a.sql', 'b.sql'], 'db', [path.resolve('db/a.sql')])).toEqual(['b.sql']);
  });
});

it('only passes the self-test if both runs wake up and reply identically', () => {
  const testWith =
    (...replies: string[]) =>
    () =>
      runSelfTest(listening(answering(() => replies.shift())).launch, new Map(), 'test');
  expect(testWith('awake', 'awake')).not.toThrow();
  expect(testWith('awake 1', 'awake 2')).toThrow('replies differently in two identical runs');
  expect(testWith('asleep', 'asleep')).toThrow('does not follow the virtual clock');
});

it('gives a tool less than two virtual minutes to succeed', () => {
  const runWith = (seconds: number, code: number) => () => {
    scriptedSetup(
      () =>
        ({ operation }) =>
          operation === 'boot' ? { wakeMicros: seconds * SECOND } : exit(code),
    );
    runTool(INSTALLATION, ['initdb']);
  };
  expect(runWith(119, 0)).not.toThrow();
  expect(runWith(120, 0)).toThrow('cannot create its files with initdb');
  expect(runWith(1, 1)).toThrow('cannot create its files with initdb');
});
