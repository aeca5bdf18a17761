import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';

const PROJECT = fileURLToPath(new URL('./vitest-project', import.meta.url));
const VITEST = fileURLToPath(new URL('../vitest.mjs', import.meta.resolve('vitest')));

describe('simTest in a terminal', () => {
  let failures: string;
  let output: string;

  const runVitest = (...args: string[]): string => {
    const env = { PATH: process.env['PATH'], NO_COLOR: '1', FAILURES: failures };
    const { stdout, stderr } = spawnSync(process.execPath, [VITEST, 'run', ...args], {
      cwd: PROJECT,
      env,
      encoding: 'utf8',
    });
    return stdout + stderr;
  };

  beforeAll(() => {
    failures = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-failures-'));
    output = runVitest();
  });

  afterAll(() => fs.rmSync(failures, { recursive: true }));

  it('passes, fails and skips tests', () => {
    expect(output).toContain('2 failed | 2 passed | 1 skipped (5)');
  });

  it('prints the violation and a command to reproduce it, without a stack trace or code frame', () => {
    const [, report] = /shows a loaded die \(on purpose\)\n(SimulationError: dice fails [^⎯]*)/.exec(output)!;
    expect(report).toContain('\nViolated: dice/fair\n');
    expect(report).toContain(
      String.raw`Replay: BARKSIM_SEED=0 npx vitest run dice.spec.ts -t 'shows a loaded die \(on purpose\)'`,
    );
    expect(report!.trimEnd().split('\n').at(-1)).toMatch(/^Debug: {2}npx barksim debug /);
  });

  it('points to the line of a handler that throws', () => {
    expect(output).toMatch(/❯ .*onRoll dice\.spec\.ts:15:13/);
  });

  it('runs a saved failure as a separate test, and skips the seeds if it fails', () => {
    const again = runVitest('dice', '-t', 'handler');
    expect(again).toContain('1 failed | 5 skipped (6)');
    const name = 'shows where a handler throws';
    expect(again).toContain(
      `FAIL  dice.spec.ts > ${name} > failure dice.seed-no-faults.small\nSimulationError: dice still fails`,
    );
    expect(again).toContain('[fix the saved failure first]');
    expect(again).toContain(
      String.raw`Replay: npx vitest run dice.spec.ts -t '${name} failure dice\.seed-no-faults\.small'`,
    );
  });
});
