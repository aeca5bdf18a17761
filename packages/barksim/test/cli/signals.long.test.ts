/** Ctrl-C and SIGTERM end a command even while a run blocks its main thread. */
import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesIn, workingDirectory } from '../../../../test-kit.ts';
import { barksim, ODD_MAIN, parsed, whenExists, type Ended } from '../support/run-barksim.ts';

const SEED = ['odd/stalling', '--bug', 'E3'];

/** Sends the signal when a node blocks the main thread. */
function interrupt(args: readonly string[], signal: NodeJS.Signals): Promise<Ended> {
  return barksim(args, {
    main: ODD_MAIN,
    env: { STALLS: '1' },
    onStart: (child) => whenExists('begun', () => child.kill(signal)),
  });
}

/** Writes `failure.json`, without a story. */
async function writeFailure(): Promise<void> {
  const { file } = parsed(await barksim(['run', ...SEED, '--json'], { main: ODD_MAIN }));
  const { story: _story, ...failure } = JSON.parse(fs.readFileSync(path.join(workingDirectory(), file), 'utf8'));
  fs.rmSync(path.join(workingDirectory(), path.dirname(file)), { recursive: true });
  fs.writeFileSync(path.join(workingDirectory(), 'failure.json'), JSON.stringify(failure));
}

it.skipIf(process.platform === 'win32')('a second SIGTERM does not cut off the summary', async () => {
  const { stderr } = await barksim(['fuzz', ...SEED, '--workers', '1', '--out', '.'], {
    main: ODD_MAIN,
    env: { STALLS: '1' },
    onStart: (child) => whenExists('begun', () => child.kill() && setTimeout(() => child.kill(), 100)),
  });
  expect(stderr).toContain('1 finding in 1 seed (interrupted)');
});

describe.skipIf(process.platform === 'win32').each(['SIGINT', 'SIGTERM'] as const)('%s', (signal) => {
  it.each([
    ['run', [...SEED, '--trace', 'run.jsonl']],
    ['replay', ['failure.json', '--trace', 'run.jsonl']],
    ['view', ['failure.json', '--format', 'svg', '--out', 'failure.svg']],
  ])('ends %s at once, and leaves no file', async (command, args) => {
    await writeFailure();
    expect(await interrupt([command, ...args], signal)).toMatchObject({ signal, stdout: '', stderr: '' });
    expect(filesIn('.')).toEqual(['begun', 'failure.json']);
  });

  it.each([
    ['fuzz', [...SEED, '--workers', '1', '--out', '.']],
    ['shrink', ['failure.json']],
  ])('ends %s after a time for its report, and leaves no file', async (command, args) => {
    await writeFailure();
    const ended = await interrupt([command, ...args], signal);
    expect(ended).toMatchObject({ signal, stderr: expect.stringContaining(`still busy 5 s after ${signal}`) });
    expect(filesIn('.')).toEqual(['begun', 'failure.json']);
  });

  it('leaves a summary if a failing seed blocks the report', async () => {
    const { stderr } = await interrupt(['fuzz', ...SEED, '--workers', '1', '--out', '.'], signal);
    expect(stderr).toMatch(/: 1 finding in 1 seed \(interrupted\)\nSeed \S+ fails: /);
  });

  it('lets a campaign report if only a worker thread is blocked', async () => {
    const ended = await interrupt(['fuzz', 'odd/endless', '--workers', '1', '--json'], signal);
    expect(ended.status).toBe(130);
    expect(parsed(ended)).toMatchObject({ seedsRun: 0, endedBy: 'interrupted' });
  });
});
