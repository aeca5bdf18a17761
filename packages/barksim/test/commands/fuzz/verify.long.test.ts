import { describe, expect, it } from 'vitest';
import { barksim, ODD_MAIN, parsed, whenExists } from '../../support/run-barksim.ts';

describe('barksim fuzz --verify', () => {
  it('finds no mismatch in a deterministic scenario, and counts the seeds that got all checks', async () => {
    const args = ['fuzz', 'raft/steady', '--verify', '--seeds', '10..14', '--verify-every', '2'];
    const ended = await barksim([...args, '--json']);
    expect(ended.status).toBe(0);
    expect(parsed(ended)).toMatchObject({ seedsRun: 5, nondeterministic: [], verifiedSeeds: 3, endedBy: 'seeds' });
    expect((await barksim(args)).stdout).toContain('each seed ran twice, and 3 also through Immer and in another');
  });

  it('exits with status 3 on a mismatch, and shows the event and the cause', async () => {
    const args = ['fuzz', 'odd/leaky', '--verify', '--seeds', '1', '--until', '100ms', '--workers', '1', '--json'];
    const ended = await barksim(args, { main: ODD_MAIN });
    expect(ended.status).toBe(3);
    const [mismatch] = parsed(ended).nondeterministic;
    expect(mismatch).toMatchObject({ dependence: 'earlier runs', divergence: { eventIndex: 0 } });
    expect(mismatch.divergence.differences[0]).toMatchObject({ part: 'timers', path: '[0].firesAtMicros' });
    const text = await barksim(args.slice(0, -1), { main: ODD_MAIN });
    expect(text.stdout).toMatch(/Nondeterminism: .* event 0/);
    expect(text.stdout).toContain('It depends on earlier runs: ');
  });

  it('finds a run that differs only in another time zone', async () => {
    const args = ['fuzz', 'odd/local', '--verify', '--seeds', '2', '--until', '1s', '--workers', '1', '--json'];
    const ended = await barksim(args, { main: ODD_MAIN });
    expect(ended.status).toBe(3);
    expect(parsed(ended).nondeterministic).toMatchObject([{ seed: '0', dependence: 'the surroundings' }]);
  });

  it.each([
    ['a seed cannot run', 'odd/broken', /^RangeError: a cluster of size 0$/, 3],
    ['a scenario uses a real file', 'odd/endless', /^ContractError: .*writeFileSync.*expected node\.disk/, 3],
    ['a seed never ends', 'odd/spinning', / 2 s of .*odd-catalog\.mjs:\d+\)/, 4],
  ])('stops if %s, and names the cause', async (_what, scenario, message, status) => {
    const ended = await barksim(['fuzz', scenario, '--verify', '--seed-time', '2s', '--json'], { main: ODD_MAIN });
    expect(ended.status).toBe(status);
    expect(parsed(ended)).toMatchObject({
      endedBy: 'broken',
      error: { message: expect.stringMatching(message) },
    });
  });

  it.skipIf(process.platform === 'win32')(
    'exits with status 130 after an interruption, even in a seed that never ends',
    async () => {
      const ended = await barksim(['fuzz', 'odd/spinning', '--verify', '--seeds', '5', '--json'], {
        main: ODD_MAIN,
        env: { TELL_START: '1' },
        onStart: (child) => whenExists('started', () => child.kill('SIGINT')),
      });
      expect(ended.status).toBe(130);
      expect(parsed(ended)).toMatchObject({ seedsRun: 0, endedBy: 'interrupted' });
    },
  );
});
