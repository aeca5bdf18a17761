import { beforeEach, describe, expect, it } from 'vitest';
import { barksim, parsed } from '../../support/run-barksim.ts';
import { writeTinyProject } from '../../support/tiny-project.ts';

beforeEach(writeTinyProject);

describe('run and fuzz with a planted bug', () => {
  it('report an unexpected property', async () => {
    const run = await barksim(['run', 'odd/surprising', '--bug', 'skips']);
    const message = 'Unexpected property counts ticks: bug skips is expected to violate odd/never';
    expect(run.stdout).toContain(message);
    const fuzz = await barksim(['fuzz', 'odd/surprising', '--bug', 'skips', '--seeds', '2', '--no-shrink']);
    expect(fuzz.stdout).toContain(message);
    expect(parsed(await barksim(['run', 'odd/surprising', '--bug', 'skips', '--json'])).unexpectedProperties).toEqual([
      'counts ticks',
    ]);
    expect(
      parsed(await barksim(['fuzz', 'odd/surprising', '--bug', 'skips', '--seeds', '2', '--no-shrink', '--json']))
        .unexpectedProperties,
    ).toEqual(['counts ticks']);
  });

  it('do not report an expected property', async () => {
    const { stdout } = await barksim(['run', 'raft/steady', '--bug', 'E3']);
    expect(stdout).not.toContain('Unexpected');
    expect(parsed(await barksim(['run', 'raft/steady', '--bug', 'E3', '--json'])).unexpectedProperties).toEqual([]);
  });
});
