/** From a broken rule to its harm, on the command line. */
import fs from 'node:fs';
import { describe, expect, it } from 'vitest';
import { countFaults } from '@barksim/sim-core';
import { workingDirectory } from '../../../../../test-kit.ts';
import { readFailureFile } from '../../../src/index.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';

const fuzz = (bug: string, ...more: string[]) =>
  barksim(['fuzz', 'raft/swarm', '--bug', bug, '--bail', '--workers', '1', ...more]);

describe('fuzz after a broken rule', () => {
  it('shows figure 8 in a small run of its own, which replays', async () => {
    const ended = await fuzz('R1', '--json');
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
    expect((await fuzz('R3')).stdout).toMatch(/^Violation raft\/[^]*\nThis loses data\.[^]*\nViolation raft\//);
  });

  it('says that the rule is still broken if it finds no harm, with the same exit status', async () => {
    const { status, stdout } = await fuzz('E1');
    expect(status).toBe(1);
    expect(stdout).toMatch(/No harm found in \d+ runs, and the rule is still broken\./);
  });

  it('does not search with --no-shrink', async () => {
    expect(parsed(await fuzz('R1', '--no-shrink', '--json')).harmSearch).toBeNull();
  });
});

describe('--only-harm', () => {
  it('passes a seed that only breaks a rule', async () => {
    expect(await barksim(['run', 'raft/steady', '--bug', 'E3'])).toMatchObject({ status: 1 });
    expect(await barksim(['run', 'raft/steady', '--bug', 'E3', '--only-harm'])).toMatchObject({ status: 0 });
  });

  it('is a usage error if no check is marked as harm', async () => {
    fs.writeFileSync(`${workingDirectory()}/idle.mjs`, 'setInterval(() => {}, 1_000);');
    const { status, stderr } = await barksim(['run', 'n1=idle.mjs', '--only-harm']);
    expect(status).toBe(2);
    expect(stderr).toContain('none of its checks is marked as harm');
  });
});
