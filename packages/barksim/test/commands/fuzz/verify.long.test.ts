import { beforeEach, describe, expect, it } from 'vitest';
import { writeProject } from '../../../../../testing/test-kit.ts';
import { barksim, parsed, spawnBarksim } from '../../support/run-barksim.ts';
import { writeTinyProject } from '../../support/tiny-project.ts';

/** Grabs `writeFileSync` at load time, so the call is only caught if barksim sets its traps at startup. */
const WRITING = `
  import fs from 'node:fs';
  import { withChangedNodes } from './tiny.sim.mjs';
  const { writeFileSync } = fs;
  export default withChangedNodes('writing', () => writeFileSync('real', ''));`;

beforeEach(writeTinyProject);

describe('barksim fuzz --verify', () => {
  it('finds no mismatch in a deterministic scenario, and counts the fully verified seeds', async () => {
    const args = ['fuzz', 'ticks', '--verify', '--seeds', '10..14', '--verify-every', '2'];
    const ended = await barksim([...args, '--json']);
    expect(ended.status).toBe(0);
    expect(parsed(ended)).toMatchObject({ seedsRun: 5, nondeterministic: [], verifiedSeeds: 3, endedBy: 'seeds' });
    expect((await barksim(args)).stdout).toContain('each seed ran twice, and 3 also ran with mutation checks');
  });

  it('exits with status 3 on a mismatch, and shows the event and the cause', async () => {
    const args = ['fuzz', 'odd/leaky', '--verify', '--seeds', '1', '--until', '100ms', '--json'];
    const ended = await barksim(args);
    expect(ended.status).toBe(3);
    const [mismatch] = parsed(ended).nondeterministic;
    expect(mismatch).toMatchObject({ dependence: 'earlier runs', divergence: { eventIndex: 0 } });
    expect(mismatch.divergence.differences[0]).toMatchObject({ part: 'timers', path: '[0].firesAtMicros' });
    const text = await barksim(args.slice(0, -1));
    expect(text.stdout).toMatch(/Nondeterminism: .* event 0/);
    expect(text.stdout).toContain('The run changed when other seeds ran first');
  });

  it('finds a run that differs only in another time zone', async () => {
    const args = ['fuzz', 'odd/local', '--verify', '--seeds', '2', '--until', '1s', '--json'];
    const ended = await barksim(args);
    expect(ended.status).toBe(3);
    expect(parsed(ended).nondeterministic).toMatchObject([{ seed: '0', dependence: 'the environment' }]);
  });

  it('refuses a scenario that uses a real file', async () => {
    writeProject({ 'writing.sim.mjs': WRITING });
    const ended = await spawnBarksim(['fuzz', 'writing', '--verify', '--workers', '1']);
    expect(ended).toMatchObject({ status: 2, stderr: expect.stringMatching(/writeFileSync.*use node\.disk/) });
  });

  it.each([
    ['a seed cannot run', 'odd/broken', /^RangeError: a cluster of size 0 \(at \S+:\d+\)$/, 3],
    ['a seed never ends', 'odd/spinning', / 1 s of .*tiny\.sim\.mjs:\d+\)/, 4],
  ])('stops and reports the cause if %s', async (_what, scenario, message, status) => {
    const ended = await barksim(['fuzz', scenario, '--verify', '--workers', '1', '--seed-time', '1s', '--json']);
    expect(ended.status).toBe(status);
    expect(parsed(ended)).toMatchObject({
      endedBy: 'broken',
      error: { message: expect.stringMatching(message) },
    });
  });
});
