import fs from 'node:fs';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { filesIn, workingDirectory } from '../../../../test-kit.ts';
import { barksim, failureFilesIn, ODD_MAIN, parsed } from '../support/run-barksim.ts';

describe('exit status 0', () => {
  it('if a run passes', async () => {
    const ended = await barksim(['run', 'raft/steady', '--seed', '7']);
    expect(ended).toMatchObject({ status: 0, stderr: '' });
    expect(ended.stdout).toMatch(/^Pass {2}raft\/steady, seed 7\n {2}[\d,]+ events in 10\.000000s of virtual time/);
    expect(filesIn('.')).toEqual([]);
  });

  it('if no seed of a campaign fails', async () => {
    const ended = await barksim(['fuzz', 'raft/steady', '--seeds', '2']);
    expect(ended.status).toBe(0);
    expect(ended.stdout).toMatch(/^raft\/steady: 2 seeds, no failures\n/);
    expect(filesIn('.')).toEqual([]);
  });

  it('if a failure is gone, with the saved seed and with others', async () => {
    await barksim(['run', 'raft/steady', '--bug', 'E3']);
    const file = onlyFailureFile();
    edit(file, (content) => ({ ...content, options: { ...content.options, bug: null } }));
    const replay = await barksim(['replay', file]);
    expect(replay.status).toBe(0);
    expect(replay.stdout.replaceAll(/\s+/g, ' ')).toMatch(
      /^Gone: raft\/\S+ does not fail any more, also not with the same faults and 20 other seeds\. .* ran twice/,
    );
  });

  it('for help, the version and the list', async () => {
    for (const args of [['--help'], ['run', '--help'], ['--version'], ['list']]) {
      expect(await barksim(args)).toMatchObject({ status: 0, stderr: '' });
    }
    expect((await barksim(['--help'])).stdout).toContain('Exit status: 0 pass, 1 violation, 2 usage');
  });
});

/** Returns the path of the failure file after a run. */
function onlyFailureFile(): string {
  const [name, ...others] = filesIn('barksim-failures');
  expect(others).toEqual([]);
  return path.join(workingDirectory(), 'barksim-failures', name!);
}

function edit(file: string, change: (content: any) => object): void {
  fs.writeFileSync(file, JSON.stringify(change(JSON.parse(fs.readFileSync(file, 'utf8')))));
}

describe('exit status 1', () => {
  it('if a run violates a property; its failure file reproduces the violation', async () => {
    const ended = await barksim(['run', 'raft/steady', '--bug', 'E3', '--seed', 'abc def']);
    expect(ended).toMatchObject({ status: 1, stderr: '' });
    for (const part of ['Violation raft/', 'expected  ', 'seen      ', 'at        event ', 'nodes     n', 'Replay: ']) {
      expect(ended.stdout).toContain(part);
    }
    const [file] = filesIn('barksim-failures');
    expect(file).toMatch(/^raft-steady\.seed-abc_def\.bug-E3\.[0-9a-f]{8}\.json$/);
    const replay = await barksim(['replay', `barksim-failures/${file}`]);
    expect(replay).toMatchObject({ status: 1, stderr: '' });
    expect(replay.stdout).toContain('Reproduced: same violation, same event, same fingerprint.');
  });

  it('if the property of a failure file fails at another event', async () => {
    await barksim(['run', 'raft/steady', '--bug', 'E3']);
    const file = onlyFailureFile();
    edit(file, (content) => ({ ...content, seed: '1' }));
    const replay = await barksim(['replay', file]);
    expect(replay.status).toBe(1);
    expect(replay.stdout).toMatch(/\nReproduced: the same property fails, at event [\d,]+ instead of [\d,]+\.\s/);
  });

  it('if a seed of a campaign fails; every failing seed has a failure file', async () => {
    const ended = await barksim([
      'fuzz',
      'raft/steady',
      '--bug',
      'E3',
      '--seeds',
      '100..104',
      '--no-shrink',
      '--out',
      'found here',
    ]);
    expect(ended.status).toBe(1);
    expect(ended.stdout).toContain('5 of 5 seeds failed');
    expect(ended.stdout).toMatch(/Replay: .* replay 'found here\/raft-steady\.seed-100\.bug-E3\.json'/);
    expect(failureFilesIn('found here')).toEqual(
      [100, 101, 102, 103, 104].map((seed) => `raft-steady.seed-${seed}.bug-E3.json`),
    );
  });
});

describe('exit status 3', () => {
  it('if a seed cannot run', async () => {
    const run = await barksim(['run', 'odd/broken', '--json'], { main: ODD_MAIN });
    expect(run.status).toBe(3);
    expect(run.stderr).toMatch(/^barksim: cannot run odd\/broken, seed 0: RangeError: a cluster of size 0\n/);
    expect(parsed(run)).toMatchObject({ verdict: 'error', error: 'RangeError: a cluster of size 0', violations: [] });
    const fuzz = await barksim(['fuzz', 'odd/broken', '--seeds', '5'], { main: ODD_MAIN });
    expect(fuzz.status).toBe(3);
    expect(fuzz.stdout).toContain('Harness error: seed no-faults cannot run; the campaign stopped');
    expect(fuzz.stdout).toContain('Reproduce: barksim run odd/broken --seed no-faults');
  });

  it('if a second run of a seed differs; the message names the first event that differs', async () => {
    for (const args of [
      ['run', 'odd/leaky', '--bug', 'E3'],
      ['run', 'odd/leaky', '--strict'],
      ['fuzz', 'odd/leaky', '--bug', 'E3', '--seeds', '2'],
    ]) {
      const ended = await barksim(args, { main: ODD_MAIN });
      expect(ended.status).toBe(3);
      expect(ended.stderr).toMatch(/^Nondeterminism: .*seed \d.* event \d+/m);
    }
  });

  it('if the run differs when the debugger repeats it; the message names the event', async () => {
    const { status, stderr } = await barksim(['debug', 'odd/drifting'], { main: ODD_MAIN, input: 'step\n' });
    expect(status).toBe(3);
    expect(stderr).toMatch(
      /^barksim: seed 0 is nondeterministic: .*event \d+ .* `barksim fuzz --verify` for other causes\n$/,
    );
  });

  it('if two replays of a failure file differ', async () => {
    await barksim(['run', 'odd/leaky', '--bug', 'E3'], { main: ODD_MAIN });
    const file = onlyFailureFile();
    edit(file, (content) => ({ ...content, fingerprint: '0123456789abcdef' }));
    const replay = await barksim(['replay', file], { main: ODD_MAIN });
    expect(replay.status).toBe(3);
    expect(replay.stdout).toContain('Nondeterministic: two replays of the same file differ.');
    expect(replay.stderr).toMatch(/^Nondeterminism: /);
  });
});

describe('exit status 4', () => {
  it('if no property is violated, but a check could not be decided', async () => {
    const run = await barksim(['run', 'odd/undecided'], { main: ODD_MAIN });
    expect(run.status).toBe(4);
    expect(run.stdout).toContain('odd/fair: the search ran out of its budget');
    const fuzz = await barksim(['fuzz', 'odd/undecided', '--seeds', '1', '--json'], { main: ODD_MAIN });
    expect(fuzz.status).toBe(4);
    expect(parsed(fuzz).undecided).toHaveLength(1);
  });
});

it('a run that is cut short names the checks that it skipped, and exits with 4', async () => {
  const { status, stdout } = await barksim(['run', 'raft/steady', '--until', '10ms']);
  expect(stdout).toMatch(/^Inconclusive[^]*skipped these checks: 'raft\//);
  expect(status).toBe(4);
});

describe.skipIf(process.platform === 'win32')('exit status 130', () => {
  it('if a campaign is interrupted; the failures up to then are printed and saved', async () => {
    let isInterrupted = false;
    const ended = await barksim(['fuzz', 'raft/steady', '--bug', 'E3', '--seeds', '1000000000', '--json'], {
      onOutput: (child, { stderr }) => {
        if (isInterrupted || !/[1-9]\d* failure/.test(stderr)) return;
        child.kill('SIGINT');
        isInterrupted = true;
      },
    });
    expect(ended.status).toBe(130);
    const result = parsed(ended);
    expect(result.endedBy).toBe('interrupted');
    expect(result.failures.length).toBeGreaterThan(0);
    expect(fs.existsSync(path.join(workingDirectory(), result.failures[0].file))).toBe(true);
    expect(filesIn('barksim-failures').every((name) => name.endsWith('.json'))).toBe(true);
  });
});
