/** From a broken rule to its harm, on the command line. */
import { beforeEach, describe, expect, it } from 'vitest';
import { readFailureFile } from '@barksim/fuzzer';
import { countFaults } from '@barksim/sim-core';
import { SLOW, workingDirectory } from '../../../../../test-kit.ts';
import { barksim, parsed, spawnBarksim } from '../../support/run-barksim.ts';
import { writeTinyProject } from '../../support/tiny-project.ts';

beforeEach(writeTinyProject);

const fuzz = (bug: string, ...more: string[]) => barksim(['fuzz', 'harm', '--bug', bug, '--bail', ...more]);

describe('fuzz after a broken rule', () => {
  it('shows figure 8 in a small run of its own, which replays', SLOW, async () => {
    // A long search is faster in a process whose code V8 has optimized for this scenario alone.
    const ended = await spawnBarksim(['fuzz', 'raft/swarm', '--bug', 'R1', '--bail', '--workers', '1', '--json']);
    const { failures, harmSearch } = parsed(ended);
    expect(ended.status).toBe(1);
    expect(failures).toMatchObject([{ property: 'raft/commits-own-term', harm: null }]);
    expect(harmSearch.found).toMatchObject({ property: 'raft/state-machine-safety', harm: 'loss' });
    expect(harmSearch.found.command).toContain('--only-harm');

    const small = readFailureFile(`${workingDirectory()}/${harmSearch.found.smallFile}`);
    expect(small.events).toBeLessThanOrEqual(150);
    expect(countFaults(small.plan)).toBeLessThanOrEqual(4);
    const replay = await barksim(['replay', harmSearch.found.smallFile]);
    expect(replay.stdout).toMatch(/harm +data is lost[^]*Reproduced/);
  });

  it('says that it loses data', async () => {
    expect((await fuzz('falls')).stdout).toMatch(
      /^Violation counts ticks[^]*\nThis loses data\.[^]*\nViolation loses nothing/,
    );
  });

  it('says that the rule is still broken if it finds no harm, with the same exit status', SLOW, async () => {
    const { status, stdout } = await fuzz('skips');
    expect(status).toBe(1);
    expect(stdout).toMatch(/No harm found in [\d,]+ runs, and the rule is still broken\./);
  });

  it('does not search with --no-shrink', async () => {
    expect(parsed(await fuzz('falls', '--no-shrink', '--json')).harmSearch).toBeNull();
  });
});

describe('--only-harm', () => {
  it('passes a seed that only breaks a rule', async () => {
    expect(await barksim(['run', 'harm', '--bug', 'skips'])).toMatchObject({ status: 1 });
    expect(await barksim(['run', 'harm', '--bug', 'skips', '--only-harm'])).toMatchObject({ status: 0 });
  });

  it('is a usage error if no check is marked as harm', async () => {
    const { status, stderr } = await barksim(['run', 'ticks', '--only-harm']);
    expect(status).toBe(2);
    expect(stderr).toContain('none of its checks is marked as harm');
  });
});
