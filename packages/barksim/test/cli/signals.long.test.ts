/** Ctrl-C and SIGTERM end a command even while a run blocks its main thread. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { filesIn, workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { barksim, parsed, spawnBarksim, type Ended } from '../support/run-barksim.ts';
import { FAILING, readProjectFile, saveFailure, writeTinyProject } from '../support/tiny-project.ts';

/** A scenario whose nodes print `blocked` and hang if they boot in the thread given by `BLOCKS`. */
const BLOCKING = `
  import { isMainThread } from 'node:worker_threads';
  import { withChangedNodes } from './tiny.sim.mjs';
  const blocks = process.env.BLOCKS === (isMainThread ? 'main' : 'worker');
  const { wait } = Atomics;
  const cell = new Int32Array(new SharedArrayBuffer(4));
  function start() {
    process._rawDebug('blocked');
    wait(cell, 0, 0);
  }
  export default withChangedNodes('blocking', ({ program }) => blocks && { program: { ...program, start } });`;

const SEED = ['blocking', '--bug', 'skips'];
const FILES = ['blocking.sim.mjs', 'failure.json', 'tiny.sim.mjs'];

beforeEach(async () => {
  writeTinyProject();
  writeProject({ 'blocking.sim.mjs': BLOCKING });
  const { story: _story, ...failure } = JSON.parse(readProjectFile(await saveFailure(SEED)));
  fs.rmSync(path.join(workingDirectory(), 'barksim-failures'), { recursive: true });
  writeProject({ 'failure.json': failure });
});

/** Runs a command and sends it the signal once `after` appears on standard error. */
async function interrupt(
  args: readonly string[],
  signal: NodeJS.Signals,
  { blocks = 'main', after = 'blocked\n', repeats = false } = {},
): Promise<Ended> {
  let timer: NodeJS.Timeout | undefined;
  const ended = await spawnBarksim(args, {
    env: { BLOCKS: blocks },
    onOutput(child, { stderr }) {
      if (child.killed || !stderr.includes(after)) return;
      child.kill(signal);
      if (repeats) timer = setInterval(() => child.kill(signal), 100);
    },
  });
  clearInterval(timer);
  return ended;
}

describe.skipIf(process.platform === 'win32').each(['SIGINT', 'SIGTERM'] as const)('%s', (signal) => {
  const stillBusy = { signal, stderr: expect.stringContaining(`still busy 5 s after ${signal}`) };

  it.each([
    ['run', [...SEED, '--trace', 'run.jsonl']],
    ['replay', ['failure.json', '--trace', 'run.jsonl']],
    ['view', ['failure.json', '--format', 'svg', '--out', 'failure.svg']],
  ])('ends %s immediately and leaves no file behind', async (command, args) => {
    expect(await interrupt([command, ...args], signal)).toMatchObject({ signal, stdout: '', stderr: 'blocked\n' });
    expect(filesIn('.')).toEqual(FILES);
  });

  it('ends fuzz and shrink after a grace period, with a summary that survives further SIGTERMs', async () => {
    const [fuzz, shrink] = await Promise.all([
      interrupt(['fuzz', ...SEED, '--workers', '1', '--out', '.'], signal, { repeats: signal === 'SIGTERM' }),
      interrupt(['shrink', 'failure.json'], signal),
    ]);
    expect([fuzz, shrink]).toMatchObject([stillBusy, stillBusy]);
    expect(fuzz.stderr).toMatch(/: 1 finding in 1 seed \(interrupted\)\n(Seed \S+|The fault-free run) fails: /);
    expect(filesIn('.')).toEqual(['blocking.seed-0.bug-skips.json', ...FILES]);
  });

  it('lets a campaign report if only a worker thread is blocked', async () => {
    const ended = await interrupt(['fuzz', 'blocking', '--workers', '1', '--json'], signal, { blocks: 'worker' });
    expect(ended.status).toBe(130);
    expect(parsed(ended)).toMatchObject({ seedsRun: 0, endedBy: 'interrupted' });
  });
});

describe.skipIf(process.platform === 'win32')('an interrupted campaign exits with status 130', () => {
  it('after printing and saving the failures found so far', async () => {
    const args = ['fuzz', ...FAILING, '--seeds', '1000000000', '--workers', '1', '--json'];
    const ended = await interrupt(args, 'SIGINT', { after: 'Saved.' });
    const { endedBy, failures } = parsed(ended);
    expect([ended.status, endedBy]).toEqual([130, 'interrupted']);
    expect(filesIn('barksim-failures')).toContain(path.basename(failures[0].file));
    expect(filesIn('barksim-failures').filter((name) => !name.endsWith('.json'))).toEqual([]);
  });

  it("after SIGTERM, once it has saved a shard's progress", async () => {
    const args = ['fuzz', ...FAILING, '--seeds', '1000000000', '--shard', '1/2', '--out', 'a', '--workers', '1'];
    const ended = await interrupt([...args, '--json'], 'SIGTERM', { after: 'Saved.' });
    const { seedsRun, fingerprint } = parsed(ended);
    expect(ended.status).toBe(130);
    const missing = expect.arrayContaining([expect.stringContaining('shard 1/2 is unfinished')]);
    expect(parsed(await barksim(['merge', 'a', '--json']))).toMatchObject({ seedsRun, fingerprint, missing });
  });

  it('even with --verify and a seed that never finishes', async () => {
    const args = ['fuzz', 'blocking', '--verify', '--workers', '1', '--json'];
    const ended = await interrupt(args, 'SIGINT', { blocks: 'worker' });
    expect(ended.status).toBe(130);
    expect(parsed(ended)).toMatchObject({ seedsRun: 0, endedBy: 'interrupted' });
  });
});
