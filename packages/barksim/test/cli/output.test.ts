import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it } from 'vitest';
import { filesIn, SLOW, workingDirectory } from '../../../../testing/test-kit.ts';
import { barksim } from '../support/run-barksim.ts';
import { FAILING, writeTinyProject } from '../support/tiny-project.ts';

beforeEach(writeTinyProject);

const ESCAPE = '\u001B[';

describe('colors', () => {
  it('are off in pipes, unless FORCE_COLOR is set and NO_COLOR is not', async () => {
    const args = ['run', ...FAILING];
    expect((await barksim(args)).stdout).not.toContain(ESCAPE);
    expect((await barksim(args, { env: { CI: 'true' } })).stdout).not.toContain(ESCAPE);
    expect((await barksim(args, { env: { FORCE_COLOR: '1' } })).stdout).toContain(ESCAPE);
    expect((await barksim(args, { env: { FORCE_COLOR: '1', NO_COLOR: '1' } })).stdout).not.toContain(ESCAPE);
  });
});

describe('a narrated run', () => {
  it('prints faults and notes in the order of events, then the result', SLOW, async () => {
    const { status, stdout } = await barksim(['run', 'barkfs/tour', '--notes']);
    const lines = stdout.split('\n');
    const cut = lines.findIndex((line) => /fault partition /.test(line));
    const dead = lines.findIndex((line) => /declares cs\d dead/.test(line));
    const verdict = lines.findIndex((line) => line.startsWith('Pass  barkfs/tour'));
    expect(status).toBe(0);
    expect([cut, dead, verdict]).toEqual([cut, dead, verdict].toSorted((left, right) => left - right));
    expect(cut).toBeGreaterThan(2);
  });
});

describe('a trace', () => {
  it('lists events and their effects in order, as JSON Lines', async () => {
    await barksim(['run', 'raft/steady', '--until', '1s', '--trace', 'run.jsonl']);
    const lines = fs
      .readFileSync(path.join(workingDirectory(), 'run.jsonl'), 'utf8')
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line));
    expect(lines.length).toBeGreaterThan(500);
    expect(new Set(lines.map((line) => line.kind))).toEqual(
      expect.objectContaining(new Set(['boot', 'message', 'timer', 'send'])),
    );
    for (const [index, line] of lines.entries()) {
      expect(line.i).toBeGreaterThanOrEqual(lines[Math.max(0, index - 1)].i);
      expect(line.atMicros).toBeLessThanOrEqual(1_000_000);
    }
    expect(filesIn('.')).toEqual(['run.jsonl', 'tiny.sim.mjs']);
  });

  it('contains the violation if the run fails', async () => {
    await barksim(['run', ...FAILING, '--trace', 'run.jsonl']);
    const trace = fs.readFileSync(path.join(workingDirectory(), 'run.jsonl'), 'utf8');
    expect(trace).toContain('"kind":"violation"');
    expect(trace.endsWith('}\n')).toBe(true);
  });

  it('is the same for a run and its replay', async () => {
    await barksim(['run', ...FAILING, '--trace', 'run.jsonl']);
    await barksim(['replay', `barksim-failures/${filesIn('barksim-failures')[0]}`, '--trace', 'replay.jsonl']);
    const [run, replay] = ['run.jsonl', 'replay.jsonl'].map((name) =>
      fs.readFileSync(path.join(workingDirectory(), name), 'utf8'),
    );
    expect(replay).toBe(run);
  });
});

describe('the debugger', () => {
  it('reads commands from standard input', async () => {
    const ended = await barksim(['debug', 'ticks', '--seed', '3'], { input: 'help\nquit\n' });
    expect(ended).toMatchObject({ status: 0, stderr: '' });
    expect(ended.stdout).toContain('step');
  });
});
