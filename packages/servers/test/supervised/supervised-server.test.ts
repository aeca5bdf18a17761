/** barksim's end of the pipes. The supervisor is a shell script that sends prepared records. */
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import { GrowingFile } from '../../src/supervised/growing-file.ts';
import * as native from '../../src/supervised/native.ts';
import { createServerDirectory, inTemporaryFolder } from '../../src/supervised/server-directory.ts';
import { startFailureOf, summarizeInput } from '../../src/supervised/server-error.ts';
import { SupervisedServer } from '../../src/supervised/supervised-server.ts';
import { NO_CLOCK } from '../../src/supervised/supervisor-messages.ts';
import { INSTALLATION, QUIET } from '../scripted/scripted-server.ts';

/** From `enum record_kind`. */
const KINDS = {
  exited: 2,
  'disk-full': 5,
  done: 6,
  history: 9,
  refused: 10,
  spins: 11,
  forbidden: 12,
  failed: 13,
  crashed: 14,
  reads: 20,
  prints: 21,
};

type Fields = [kind: keyof typeof KINDS, value: number, text?: string];

const DONE: Fields = ['done', -1];
const SEND = { operation: 'send', connection: 0, bytes: 'ping', ...NO_CLOCK } as const;

function printfOf([kind, value, text = '']: Fields): string {
  const header = new Uint8Array(Int32Array.of(KINDS[kind], text.length, value, value >> 31).buffer);
  return `printf '${Array.from(header, (byte) => `\\${byte.toString(8).padStart(3, '0')}`).join('')}${text}' >&4`;
}

function start(records: Fields[], showsOutput = false): SupervisedServer {
  const script = ['#!/bin/sh', "printf 'line\\nrest'", ...records.map(printfOf)].join('\n');
  const spy = vi.spyOn(native, 'findSupervisor').mockReturnValue(Buffer.from(script));
  const server = new SupervisedServer({ installation: INSTALLATION, args: [], port: 80, showsOutput }, new Map());
  onTestFinished(() => {
    spy.mockRestore();
    server.closeAndWait();
    fs.rmSync(server.directory, { recursive: true });
  });
  return server;
}

describe.runIf(process.platform === 'linux')('a supervised server', () => {
  it('keeps the records that are not part of a reply', () => {
    const server = start([['history', 7], ['reads', 0, '/etc/a'], ['prints', 0], DONE]);
    expect(server.exchange(SEND)).toEqual(QUIET);
    expect([server.history, [...server.readFiles], server.isUsable]).toEqual([7, ['/etc/a'], true]);
  });

  it('prints whole lines, and the rest when it exits', () => {
    const server = start([DONE, ['prints', 0], DONE, ['crashed', 11], ['exited', 11], DONE], true);
    expect(server.exchange(SEND)).toEqual(QUIET);
    expect(server.exchange(SEND)).toEqual({ ...QUIET, printed: 'line\n' });
    expect(server.exchange(SEND)).toEqual({ ...QUIET, printed: 'rest', exit: { code: 139, log: 'line\nrest' } });
  });

  it.each<[Fields[], string]>([
    [[], 'was killed from outside. Its log ends with:\n  | line\n  | rest'],
    [[['disk-full', 0]], 'is full, and real servers keep their files there'],
    [[['forbidden', 0, 'ptrace']], 'this machine forbids ptrace'],
    [
      [
        ['refused', 0, 'chroot'],
        ['failed', 0, 'no memory'],
      ],
      'failed: no memory. barksim does not support its calls to chroot',
    ],
    [[['spins', 20_000, 'main']], 'is still busy after 20 s of CPU time, with "ping" as its last input: main'],
    [[['crashed', 11], DONE], 'one of its processes crashed with signal 11'],
  ])('is unusable after the records %j', (records, message) => {
    const server = start(records);
    expect(() => server.exchange(SEND)).toThrow(message);
    expect(server.isUsable).toBe(false);
  });

  it('removes only the directories of processes that have exited', () => {
    const folder = temporaryFolder('tmp-');
    const names = ['barksim-server-99999999-abcdef', `barksim-server-${process.pid}-abcdef`, 'other'];
    for (const name of names) fs.mkdirSync(path.join(folder, name, 'data'), { recursive: true });
    vi.stubEnv('TMPDIR', folder);
    onTestFinished(() => void vi.unstubAllEnvs());
    createServerDirectory();
    expect(names.map((name) => fs.existsSync(path.join(folder, name)))).toEqual([false, true, true]);
  });
});

it.each([
  [{ errno: -os.constants.errno.ENOSPC }, /is full/],
  [{ errno: -os.constants.errno.EACCES }, /^cannot use the temporary folder .* \(cause\)/],
  [{}, /^cause$/],
])('explains the error %j in the temporary folder', (fields, message) => {
  const fail = (): never => {
    throw Object.assign(new Error('cause'), fields);
  };
  expect(() => inTemporaryFolder(fail)).toThrow(message);
});

it.each([
  [0, /It must stay in the foreground, so turn off any daemon mode$/],
  [127, /Install the libraries/],
  [128, /Check its options in the scenario$/],
  [129, /It was killed by a signal/],
  [192, /It was killed by a signal/],
  [193, /Check its options in the scenario$/],
])('gives advice for exit code %i during startup', (code, advice) => {
  expect(startFailureOf('db', { code, log: '' }, new Set()).message).toMatch(advice);
});

it('shows the first 200 printable characters of an input', () => {
  const long = 'a'.repeat(200);
  expect(['Q\0\0select\0', long, `${long}b`].map(summarizeInput)).toEqual(['Q select', long, `${long}…`]);
});

it('rereads a log from the start if it has shrunk', () => {
  const descriptor = fs.openSync(path.join(temporaryFolder('log-'), 'log'), 'w+');
  onTestFinished(() => fs.closeSync(descriptor));
  const log = new GrowingFile();
  fs.writeSync(descriptor, 'a\nb\n');
  expect([log.readLines(descriptor, false), log.readLines(descriptor, false)]).toEqual(['a\nb\n', '']);
  fs.ftruncateSync(descriptor, 2);
  expect(log.readLines(descriptor, false)).toBe('a\n');
});
