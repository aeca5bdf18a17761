/** Tests how the CLI searches for harm after a broken rule. */
import { beforeEach, describe, expect, it } from 'vitest';
import { SLOW } from '../../../../../testing/test-kit.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';
import { writeTinyProject } from '../../support/tiny-project.ts';

beforeEach(writeTinyProject);

const fuzz = (bug: string, ...more: string[]) => barksim(['fuzz', 'harm', '--bug', bug, '--bail', ...more]);

describe('fuzz after a broken rule', () => {
  it('saves the harm as a separate small run that can be replayed', SLOW, async () => {
    const ended = await fuzz('falls', '--json');
    const { failures, harmSearch } = parsed(ended);
    expect(ended.status).toBe(1);
    expect(failures).toMatchObject([{ property: 'counts ticks', harm: null }]);
    expect(harmSearch.found).toMatchObject({ property: 'loses nothing', harm: 'loss' });
    expect(harmSearch.found.command).toContain('fuzz harm --seeds 0..0');

    const replay = await barksim(['replay', harmSearch.found.smallFile]);
    expect(replay.stdout).toMatch(/harm +data is lost[^]*Reproduced/);
  });

  it('reports the data loss', SLOW, async () => {
    expect((await fuzz('falls')).stdout).toMatch(
      /^Violated: counts ticks[^]*\nThis loses data\.[^]*\nViolated: loses nothing/,
    );
  });

  it('still fails because of the broken rule if it finds no harm', SLOW, async () => {
    const { status, stdout } = await fuzz('skips');
    expect(status).toBe(1);
    expect(stdout).toMatch(/No user-visible harm found in [\d,]+ runs, but the rule is still broken\./);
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
    expect(stderr).toContain('none of its checks has a `harm` label');
  });
});
