import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { SLOW, workingDirectory } from '../../../../../testing/test-kit.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';
import { FAILING, readProjectFile, writeTinyProject } from '../../support/tiny-project.ts';

beforeEach(writeTinyProject);

const CAMPAIGN = ['fuzz', ...FAILING, '--seeds', '6', '--no-shrink'];

it('reports the same result as an unsharded campaign', async () => {
  for (const shard of ['1/2', '2/2']) {
    const ended = await barksim([...CAMPAIGN, '--shard', shard, '--out', `job-${shard[0]}`]);
    expect(ended.status).toBe(1);
  }
  const merged = await barksim(['merge', 'job-1', 'job-2', '--json']);
  const whole = await barksim([...CAMPAIGN, '--json']);
  expect(merged.status).toBe(1);
  const { failures, wallMillis: _wall, eventsPerSecond: _rate, workers: _workers, ...rest } = parsed(merged);
  expect(parsed(whole)).toMatchObject(rest);
  expect(failures.map(({ file }: { file: string }) => path.dirname(file))).toEqual([
    'job-1',
    'job-2',
    'job-1',
    'job-2',
    'job-1',
    'job-2',
  ]);
  expect(await barksim(['merge', 'job-2'])).toMatchObject({
    status: 2,
    stderr: 'barksim: missing shards 1/2: add their directories, or run them again\n',
  });
});

it("reports a shard's shrunk failure, even after its directory was moved", SLOW, async () => {
  const shard = await barksim([...CAMPAIGN.slice(0, 4), '--seeds', '1', '--shard', '1/1', '--out', 'job', '--json']);
  fs.renameSync(path.join(workingDirectory(), 'job'), path.join(workingDirectory(), 'moved'));
  const smallFile = path.join('moved', path.basename(parsed(shard).failures[0].smallFile));
  expect(parsed(await barksim(['merge', 'moved', '--json'])).failures).toMatchObject([{ smallFile }]);
  const { stdout } = await barksim(['merge', 'moved']);
  expect(stdout).toContain(`fingerprint ${JSON.parse(readProjectFile(smallFile)).fingerprint}`);
  expect(stdout).toContain(` replay ${smallFile}`);
});
