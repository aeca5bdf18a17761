import { describe, expect, it } from 'vitest';
import { barksim, ODD_MAIN, parsed } from '../../support/run-barksim.ts';

describe('run and fuzz with a planted bug', () => {
  it('report an unexpected property', async () => {
    const run = await barksim(['run', 'odd/swarm', '--bug', 'E3'], { main: ODD_MAIN });
    const message = 'Unexpected property raft/durable-term: bug E3 is expected to violate odd/never';
    expect(run.stdout).toContain(message);
    const fuzz = await barksim(['fuzz', 'odd/swarm', '--bug', 'E3', '--seeds', '2', '--no-shrink'], { main: ODD_MAIN });
    expect(fuzz.stdout).toContain(message);
    expect(
      parsed(await barksim(['run', 'odd/swarm', '--bug', 'E3', '--json'], { main: ODD_MAIN })).unexpectedProperties,
    ).toEqual(['raft/durable-term']);
    expect(
      parsed(
        await barksim(['fuzz', 'odd/swarm', '--bug', 'E3', '--seeds', '2', '--no-shrink', '--json'], {
          main: ODD_MAIN,
        }),
      ).unexpectedProperties,
    ).toEqual(['raft/durable-term']);
  });

  it('do not report an expected property', async () => {
    const { stdout } = await barksim(['run', 'raft/steady', '--bug', 'E3']);
    expect(stdout).not.toContain('Unexpected');
    expect(parsed(await barksim(['run', 'raft/steady', '--bug', 'E3', '--json'])).unexpectedProperties).toEqual([]);
  });
});
