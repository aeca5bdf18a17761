/** The effects of a power loss and of other disk faults on a real server, with `file-steps.c` as the program. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { saveFilesAtRestarts } from '@barksim/debugger';
import { nodeProcess } from '@barksim/services';
import {
  callFromEventLoop,
  failureOf,
  runSeed,
  SECOND,
  SeededStreams,
  type CallFault,
  type Fault,
  type Scenario,
  type Survivors,
  type TraceLine,
} from '@barksim/sim-core';
import { linuxServer } from '../../../src/index.ts';
import { run, writeFiles } from '../../postgres/run-sql.ts';
import { testProgram } from './test-program.ts';

const { command, compile } = testProgram('file-steps');
beforeEach(compile);

/** Sends the steps of one phase every four seconds. Prints the result of each `read`, and of each step that fails. */
const CLIENT = `
  import { once } from 'node:events';
  import net from 'node:net';
  process.argv.slice(2).forEach((steps, phase) => setTimeout(async () => {
    if (steps === 'fail') throw new Error('the run fails');
    const socket = net.connect(7000, 'server').on('error', () => {});
    for (const step of steps.split('; ')) {
      socket.write(step + '\\n');
      let reply = '';
      while (!reply.endsWith('\\n')) reply += (await once(socket, 'data').catch(() => new Promise(() => {})))[0];
      if (step.startsWith('read') || reply !== '\\n') console.log('> [' + reply.trim() + ']');
    }
    socket.destroy();
  }, phase * 4000));
`;
const clientFile = path.join(writeFiles({ 'client.mjs': CLIENT }), 'client.mjs');
const linuxSteps = linuxServer({ command, args: ['7000'], port: 7000, files: { a: 'old', 'folder/b': 'other' } });

const ALWAYS = { nodes: [0], at: 0, until: 10 * SECOND };
const after = (phase: number, kind: 'crash' | 'kill'): Fault => {
  return { kind, nodes: [0], at: (4 * phase + 2) * SECOND, until: (4 * phase + 3) * SECOND };
};
const CRASH = after(0, 'crash');

function scenarioOf(phases: string[], kinds: Fault[], { orderedWrites = false, server = linuxSteps } = {}): Scenario {
  const faults = { kinds, orderedWrites };
  const client = nodeProcess(clientFile, { args: phases, waitFor: ['server:7000'] });
  return defineScenario({ name: 'test/power-loss', nodes: { server, client }, faults, duration: '10s' });
}

/** A zero byte shows as a dot, and a missing file as `failed`. */
async function readsOf(phases: string[], faults: Fault[] = [CRASH], seed = 1): Promise<string> {
  const { report, printed } = await run(scenarioOf(phases, faults), String(seed));
  expect(report.violations).toEqual([]);
  return printed.join('');
}

/** Returns the distinct results across several seeds, with one character per sector. */
async function outcomesOf(phases: string[], fault: Fault): Promise<string[]> {
  const outcomes = new Set<string>();
  for (let seed = 1; seed <= 12; seed += 1)
    outcomes.add((await readsOf(phases, [fault], seed)).replace(/(.)\1{511}/g, '$1'));
  return [...outcomes].sort();
}

const sectors = (letters: string): string => letters.replace(/./g, (letter) => letter.repeat(512));
const READ_ALL = 'read a; read folder/b; read new';

describe('a power loss', () => {
  it.each([
    ['writes', 'write a 1 XY; pwrite a 2 longer; append a end; write a 5000 far'],
    ['stores into a mapping', 'store a X; store folder/b Y; fsync .'],
    ['stores between writes and truncations', 'store a XYZ; pwrite a 1 W; store a V; truncate a 1; store a U'],
    ['truncations', 'truncate a 2; ftruncate a 1; replace folder/b X'],
    ['allocations', 'fallocate a 64000000; pwrite a 9000 X; ftruncate a 0'],
    ['new files', 'create-read-only new X; mkdir c; append c/d X'],
    ['links', 'link a new; append new X; rename a new; remove new; symlink a new'],
    ['renames', 'append a X; rename a folder/b; rename folder moved; rename moved/b new'],
    ['removals', 'append folder/b X; remove folder/b; remove folder; remove a; append a X'],
    ['a write, although another file and the directory were synced', 'append a X; fsync folder/b; fsync .'],
    ['a removal, although another directory was synced', 'remove folder/b; fsync .'],
    ['a link, although fdatasync followed', 'link a new; fdatasync new'],
    ['a rename, although fdatasync followed', 'rename a new; write new 0 old; fdatasync new; write-dsync new 0 old'],
    ['the rename of a synced file', 'append temporary X; fsync temporary; rename temporary a'],
  ])('undoes %s', async (_name, steps) => {
    expect(await readsOf([steps, READ_ALL])).toBe('[old][other][failed]');
  });

  it.each([
    ['writes before fsync', 'append a X; fsync a; append a Y', '[oldX][other][failed]'],
    ['lengths before fdatasync', 'ftruncate a 1; fallocate a 3; fdatasync a', '[o..][other][failed]'],
    ['a rename before a new length', 'rename a new; append new X; fdatasync new', '[failed][other][oldX]'],
    ['a rename before a write with O_SYNC', 'rename a new; write-sync new 0 X', '[failed][other][Xld]'],
    ['writes with O_DSYNC or O_SYNC', 'write-dsync a 0 X; write-sync new 0 Y', '[Xld][other][Y]'],
    ['everything before syncfs', 'append a X; rename folder/b new; syncfs', '[oldX][failed][other]'],
    ['a synced file, but no other name', 'remove a; append new X; remove folder/b; fsync new', '[old][other][X]'],
    ['a synced directory, but no other', 'remove folder/b; remove a; fsync .', '[failed][other][failed]'],
    ["the rename that freed a synced file's name", 'rename a new; append a X; fsync a', '[X][other][old]'],
    [
      'the new directory above a synced file',
      'rename folder moved; mkdir folder; append folder/b X; fsync folder/b',
      '[old][X][failed]',
    ],
    ['a move between directories, if one is synced', 'rename folder/b new; fsync folder', '[old][failed][other]'],
    ['a synced name without its data', 'append new X; rename new a; fsync .', '[][other][failed]'],
    [
      'a new mapped file after msync, and no other',
      'append a X; ftruncate new 2; store-msync new X',
      '[old][other][X.]',
    ],
    ['only the files in the range of an msync', 'append folder/b X; store-msync-range a X', '[Xld][other][failed]'],
    ['a removed file after msync, and no other', 'append folder/b X; store-remove-msync a X', '[Xld][other][failed]'],
    ['stores into a mapping before fsync', 'store a XY; pwrite a 1 Z; fsync a; store a W', '[XZd][other][failed]'],
    [
      'a mapped file that has shrunk and grown',
      'store a X; truncate a 1; truncate a 3; fsync a',
      '[X..][other][failed]',
    ],
  ])('keeps %s', async (_name, steps, expected) => {
    expect(await readsOf([steps, READ_ALL])).toBe(expected);
  });

  it.each<[Survivors, string[]]>([
    ['prefix', ['[XY]', '[X]', '[o]']],
    ['metadata', ['[o..]', '[o]']],
  ])('with %s survivors can keep part of a write', async (survives, expected) => {
    const steps = `write-sync a 0 ${sectors('o')}; write a 0 ${sectors('XYZ')}`;
    expect(await outcomesOf([steps, 'read a'], { ...CRASH, survives } as Fault)).toEqual(expected);
  });

  it('can keep a later write without an earlier one', async () => {
    const steps = `write-sync a 0 ${sectors('o')}; write a 0 ${sectors('X')}; write a 512 ${sectors('Y')}`;
    expect(await outcomesOf([steps, 'read a'], { ...CRASH, survives: 'subset' } as Fault)).toContain('[oY]');
  });

  it('keeps earlier names too, if the scenario declares `orderedWrites`', async () => {
    const phases = ['remove a; append new X; remove folder/b; fsync new', READ_ALL];
    expect((await run(scenarioOf(phases, [CRASH], { orderedWrites: true }), '1')).printed.join('')).toBe(
      '[failed][other][X]',
    );
  });

  it('never reorders unsynced directory entry changes', async () => {
    const phases = ['rename a new; rename folder/b a', READ_ALL];
    const outcomes = await outcomesOf(phases, { ...CRASH, survives: 'subset' } as Fault);
    expect(outcomes).toEqual(['[failed][other][old]', '[old][other][failed]', '[other][failed][old]']);
  });

  it('ignores failed calls', async () => {
    expect(await readsOf(['remove folder; rename folder a', 'read a'])).toBe('[failed][failed][old]');
  });

  it('undoes writes that survived a kill', async () => {
    const phases = ['append a X; append folder/b Y; append new Z', `${READ_ALL}; fsync folder/b`, READ_ALL];
    expect(await readsOf(phases, [after(0, 'kill'), after(1, 'crash')])).toBe('[oldX][otherY][Z][old][otherY][failed]');
  });

  it('undoes stores that survived a kill', async () => {
    expect(await readsOf(['store a X', 'read a', 'read a'], [after(0, 'kill'), after(1, 'crash')])).toBe('[Xld][old]');
  });

  it('undoes writes while the server is already down', async () => {
    const faults: Fault[] = [{ kind: 'kill', nodes: [0], at: SECOND, until: 3 * SECOND }, CRASH, CRASH];
    expect(await readsOf(['append a X', 'read a'], faults)).toBe('[old]');
  });

  it.each([
    ['a write during a sync', SECOND, '[oldX]'],
    ['writes whose sync has not finished', 3 * SECOND, '[old]'],
  ])('undoes %s', async (_name, extraMicros, expected) => {
    const faults: Fault[] = [{ kind: 'slow-disk', ...ALWAYS, extraMicros }, CRASH];
    expect(await readsOf(['append a X; start-sync a; append a Y', 'read a'], faults)).toBe(expected);
  });

  it('records what it undid in the trace', async () => {
    const lines: TraceLine[] = [];
    const scenario = scenarioOf(['append a X; append a YZ; truncate a 1; mkdir c; remove folder/b; remove c'], [CRASH]);
    await callFromEventLoop(() => runSeed(scenario, '1', { trace: (line) => void lines.push(line) }));
    expect(lines.find(({ kind }) => kind === 'lost-writes')!.fact).toMatchObject({
      writes: [
        { type: 'write', name: 'a', offset: 3, bytes: 3 },
        { type: 'resize', name: 'a', bytes: 1 },
        { type: 'entry', from: 'folder/b', to: null },
      ],
    });
  });
});

describe('a Node.js process', () => {
  const NODE_STEPS = `
    import fs from 'node:fs';
    import net from 'node:net';
    const actions = {
      append: fs.appendFileSync,
      mkdir: (name) => fs.mkdirSync(name),
      link: fs.linkSync,
      rename: fs.renameSync,
      remove: (name) => (fs.statSync(name).isDirectory() ? fs.rmdirSync(name) : fs.unlinkSync(name)),
      fsync: (name) => fs.fsyncSync(fs.openSync(name)),
      fdatasync: (name) => fs.fdatasyncSync(fs.openSync(name)),
      read: (name) => fs.readFileSync(name, 'utf8'),
    };
    const isNew = fs.mkdirSync('/data', { recursive: true }) !== undefined;
    process.chdir('/data');
    if (isNew) for (const [name, text] of [['a', 'old'], ['folder/b', 'other']]) {
      fs.mkdirSync('folder', { recursive: true });
      fs.writeFileSync(name, text, { flush: true });
    }
    net.createServer((socket) => socket.on('error', () => {}).on('data', (line) => {
      const [verb, ...words] = String(line).trim().split(' ');
      try { socket.write((actions[verb](...words) ?? '') + '\\n'); } catch { socket.write('failed\\n'); }
    })).listen(7000);
  `;
  const nodeSteps = nodeProcess(path.join(writeFiles({ 'steps.mjs': NODE_STEPS }), 'steps.mjs'));
  const FILES = ['a', 'b', 'folder/a', 'folder/b', 'new/a', 'new/b', 'folder/new/a'];
  const FOLDERS = ['folder', 'new', 'folder/new'];

  function drawSteps(seed: number): string {
    const random = new SeededStreams(String(seed)).stream('steps');
    const file = (): string => random.pick(FILES);
    const folder = (): string => random.pick(FOLDERS);
    const drawStep = (letter: string): string =>
      random.pick([
        `append ${file()} ${letter}`,
        `append ${file()} ${letter}`,
        `${random.pick(['rename', 'rename', 'link'])} ${file()} ${file()}`,
        `remove ${random.pick([file(), folder()])}`,
        `mkdir ${folder()}`,
        `rename ${folder()} ${folder()}`,
        `${random.pick(['fsync', 'fdatasync'])} ${random.pick([file(), file(), folder(), '.'])}`,
      ]);
    return Array.from('ABCDEFGHIJKLMNOPQRSTUVWXYZ', drawStep).join('; ');
  }

  it('has the same files as a Linux program after random steps and a power loss', async () => {
    const inspection = [...FILES.map((name) => `read ${name}`), ...FOLDERS.map((name) => `mkdir ${name}`)].join('; ');
    for (let seed = 0; seed < 30; seed += 1) {
      const steps = drawSteps(seed);
      const crash = { ...CRASH, survives: seed % 3 === 0 ? 'everything' : 'nothing' } as Fault;
      const resultOf = async (server: typeof linuxSteps) => {
        const scenario = scenarioOf([steps, inspection], [crash], { server, orderedWrites: seed % 4 === 0 });
        return { steps, files: (await run(scenario, '1')).printed };
      };
      expect(await resultOf(nodeSteps)).toEqual(await resultOf(linuxSteps));
    }
  });
});

describe('a disk fault', () => {
  it.each([
    ['read', '[failed][otherY][oldX]'],
    ['write', '[failed][old][otherY][old]'],
  ] as const)('makes a %s on matching files fail', async (operation, expected) => {
    const phases = ['append a X; append folder/b Y; read a; read folder/b', 'read a'];
    expect(
      await readsOf(phases, [
        { kind: 'disk-errors', operation, ...ALWAYS, until: SECOND, ppm: 1_000_000, prefix: 'a' },
      ]),
    ).toBe(expected);
  });

  it('makes syncs ineffective until a working sync covers the writes', async () => {
    const steps = 'write-dsync a 0 X; fsync a; append folder/b Y; fsync folder/b; sleep; fsync folder/b';
    const faults: Fault[] = [{ kind: 'sync-lies', ...ALWAYS, until: SECOND }, CRASH];
    expect(await readsOf([steps, READ_ALL], faults)).toBe('[old][otherY][failed]');
  });
});

describe('a full disk', () => {
  const full = (capacityBytes: number): Fault => ({ kind: 'disk-full', ...ALWAYS, until: 3 * SECOND, capacityBytes });

  it('lets no file grow, until the fault ends', async () => {
    const steps = 'append new X; write a 0 Y; pwrite a 2 AB; append a C';
    expect(await readsOf([steps, 'append a D; read a'], [full(0)])).toBe('[failed][failed][YlAD]');
  });

  it('has room again once a file is removed', async () => {
    const steps = 'pwrite a 4095 X; append new Y; remove a; append new Z; read new';
    expect(await readsOf([steps], [full(4096 + 'other'.length)])).toBe('[failed][Z]');
  });

  it.each([
    ['restarts a program that it hit, and keeps its unsynced writes', 'append new Y', '[failed][failed][Xld]'],
    ['leaves other programs running', 'fsync .', '[Xld]'],
  ])('with `restarts`, %s', async (_name, step, expected) => {
    const phases = [`keep-open a; write a 0 X; ${step}`, 'fsync-kept; read a'];
    const fault: Fault = { kind: 'disk-full', ...ALWAYS, until: 3 * SECOND, restarts: true };
    expect(await readsOf(phases, [fault])).toBe(expected);
  });

  it('has room again after `fullMicros`, before the restart', async () => {
    const phases = ['keep-open a; append new Y', 'append new Z; fsync-kept; read new', 'fsync-kept'];
    const fault: Fault = { kind: 'disk-full', ...ALWAYS, until: 5 * SECOND, fullMicros: 3 * SECOND, restarts: true };
    expect(await readsOf(phases, [fault])).toBe('[failed][Z][failed]');
  });

  it('allows the program to exit', async () => {
    expect(await readsOf(['append-or-exit new 1', 'read a'], [full(0)])).toBe('[old]');
  });
});

describe('bit rot', () => {
  it('ends with its fault', async () => {
    const rot: Fault = { kind: 'bit-rot', node: 0, at: SECOND, until: 3 * SECOND };
    expect(await readsOf(['rename a new', 'read new; read folder/b'], [rot])).toBe('[old][other]');
  });

  it('flips one bit in the data of a matching file', async () => {
    const rot: Fault = { kind: 'bit-rot', node: 0, filePrefix: 'folder/', at: SECOND };
    const reads = await readsOf(
      ['fallocate folder/empty 64000; fsync folder/empty', 'read a; read folder/b'],
      [rot, CRASH],
    );
    expect(Array.from('[old][other]').filter((character, at) => character !== reads[at])).toHaveLength(1);
    expect(reads).toMatch(/^\[old\]/);
  });
});

describe('a fault on a file operation', () => {
  const on = (call: string, action: CallFault['action'], more?: Partial<CallFault>): Fault => {
    return { kind: 'call-fault', nodes: [0], call, action, at: 0, until: 3 * SECOND, ...more };
  };

  it('makes any change fail without an effect', async () => {
    const stepsByCall = {
      'write a': 'append a X',
      'truncate a': 'replace a X',
      'truncate folder/b': 'ftruncate folder/b 1',
      'create new': 'append new X',
      'link a': 'link a new',
      'symlink new': 'symlink a new',
      'mkdir new': 'mkdir new',
      'rename a': 'rename a new',
      'unlink folder/b': 'remove folder/b',
    };
    const faults = Object.keys(stepsByCall).map((call) => on(call, 'fail'));
    const reads = await readsOf([[...Object.values(stepsByCall), READ_ALL].join('; ')], faults);
    expect(reads).toBe(`${'[failed]'.repeat(faults.length)}[old][other][failed]`);
  });

  it('cuts a write short, and fails only the next one', async () => {
    const reads = await readsOf(['append a XXXX; append a Y; append a Z; read a'], [on('write a', 'cut-write')]);
    expect(reads).toMatch(/^\[failed\]\[oldX{1,3}Z\]$/);
  });

  it.each([
    ['kill', 'write a', '[oldX]'],
    ['kill', 'truncate a', '[]'],
    ['crash', 'write a', '[old]'],
    ['crash', 'fsync a', '[oldX]'],
  ] as const)('can be a %s right after `%s`', async (action, call, expected) => {
    expect(await readsOf(['append a X; fsync a; replace a Y', 'read a'], [on(call, action)])).toBe(expected);
  });

  it('lets a reply leave the node before a kill that follows it', async () => {
    expect(await readsOf(['reply-then-append a X', 'read a'], [on('write a', 'kill')])).toBe('[done][oldX]');
  });

  it('shows the last operations before a kill', async () => {
    const lines: TraceLine[] = [];
    const scenario = scenarioOf(['append new X; append new YZ; fsync .; rename new a'], [on('rename new', 'kill')]);
    await callFromEventLoop(() => runSeed(scenario, '1', { trace: (line) => void lines.push(line) }));
    expect(lines.find(({ kind }) => kind === 'lost-writes')!.fact).toMatchObject({
      lastCalls: [
        { syscall: 'create', path: 'new' },
        { syscall: 'write', path: 'new', bytes: 3 },
        { syscall: 'fsync', path: '/data' },
        { syscall: 'rename', path: 'new', dest: 'a' },
      ],
    });
  });

  it('leaves files that can be saved as each restart finds them', async () => {
    const phases = ['append a X; fsync a; store folder/b Y', 'append a Z'];
    const faults = [on('fsync a', 'fail'), after(0, 'kill'), after(1, 'crash')];
    const scenario = scenarioOf([...phases, 'fail'], faults);
    const report = await callFromEventLoop(() => runSeed(scenario, '1'));
    const folders: string[] = [];
    const createFolder = (): string => folders[folders.push(writeFiles({})) - 1]!;
    await callFromEventLoop(() => saveFilesAtRestarts(scenario, failureOf(scenario, report)!, createFolder));
    const read = (folder: string): string[] =>
      ['a', 'folder/b'].map((name) => fs.readFileSync(path.join(folder, 'data', name), 'utf8'));
    expect(folders.map(read)).toEqual([
      ['old', 'Yther'],
      ['old', 'other'],
    ]);
  });

  it('marks a sync that the power loss interrupted', async () => {
    const lines: TraceLine[] = [];
    const scenario = scenarioOf(
      ['append a X; fsync a'],
      [{ kind: 'slow-disk', ...ALWAYS, extraMicros: 3 * SECOND }, CRASH],
    );
    await callFromEventLoop(() => runSeed(scenario, '1', { trace: (line) => void lines.push(line) }));
    expect(lines.find(({ kind }) => kind === 'lost-writes')!.fact).toMatchObject({
      lastCalls: [{ syscall: 'write' }, { syscall: 'fsync', error: 'unfinished' }],
    });
  });

  it.each([
    ['loses an append, although a retry succeeds', 'append a X; fsync a; fsync a', '[oldX][old]'],
    ['loses an overwrite', 'write a 0 XY; fsync a', '[XYd][old]'],
    ['loses a store into a mapping', 'store-msync a X; fsync a', '[Xld][old]'],
    ['leaves a hole before later data', 'append a X; fsync a; pwrite a 4096 Y; fsync a', '[oldX.Y][old.Y]'],
    [
      'loses nothing if its page is written and synced again',
      'append a X; fsync a; append a Y; fsync a',
      '[oldXY][oldXY]',
    ],
  ])('that fails a sync %s', async (_name, steps, expected) => {
    const reads = await readsOf(
      [`${steps}; read a`, 'read a'],
      [on('fsync a', 'fail', { restartAfterMicros: SECOND })],
    );
    expect(reads.replace(/\.+/g, '.')).toBe(`[failed]${expected}`);
  });

  it('reports a failed sync once to each file that was open', async () => {
    const steps = 'keep-open a; append a X; fsync a; fsync-kept; fsync-kept; fsync a';
    expect(await readsOf([steps], [on('fsync a', 'fail')])).toBe('[failed][failed]');
  });

  it.each([0, 1])('allows the program to exit with code %d', async (code) => {
    const fault = on('write a', 'fail', { restartAfterMicros: SECOND });
    expect(await readsOf([`append-or-exit a ${code}`, 'read a'], [fault])).toBe('[old]');
  });
});
