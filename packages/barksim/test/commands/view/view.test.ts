/** Tests the files that `view` writes. `view.long.test.ts` opens the pages in a browser. */
import path from 'node:path';
import { PassThrough } from 'node:stream';
import { text } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import { beforeEach, expect, it } from 'vitest';
import { filesIn, SLOW, writeProject } from '../../../../../testing/test-kit.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';
import { FAILING, readProjectFile, saveFailure, writeTinyProject } from '../../support/tiny-project.ts';

beforeEach(writeTinyProject);

it.each([
  ['can run a scenario that needs only a browser', '', true],
  ['cannot run a scenario that imports a Node.js module', "import 'node:os';", false],
  ['cannot run a scenario that uses a Node.js global', 'process.pid;', false],
])('the page %s', async (_claim, line, hasSimulator) => {
  writeProject({
    'own.sim.mjs': `${line} export { ticks } from './all.mjs';`,
    'all.mjs': "export * from './tiny.sim.mjs';",
  });
  expect(await barksim(['view', 'own.sim.mjs', '--out', 'page.html'])).toMatchObject({
    status: 0,
    stdout: 'page.html\n',
  });
  expect(readProjectFile('page.html').includes('id="simulator"')).toBe(hasSimulator);
});

it('the page shows the smallest run first, whichever of the two files is passed', SLOW, async () => {
  const file = await saveFailure();
  const { file: smallFile } = parsed(await barksim(['shrink', file, '--max-events', '100', '--json']));
  const page = file.replace('.json', '.html');
  for (const named of [file, smallFile]) {
    expect(parsed(await barksim(['view', named, '--json']))).toEqual({ file: page, format: 'html' });
    const [, packed] = /id="content">([^<]*)/.exec(readProjectFile(page))!;
    expect(JSON.parse(gunzipSync(Buffer.from(packed!, 'base64')).toString()).runs).toMatchObject([
      { title: 'Smallest run', command: `barksim replay ${smallFile}` },
      { title: 'Run as found', command: `barksim replay ${file}` },
    ]);
  }
});

it("a seed's page is named after its scenario, seed and bug", SLOW, async () => {
  const { stdout } = await barksim(['view', ...FAILING, '--seed', '3']);
  expect(stdout.trim()).toBe(path.join('barksim-failures', 'ticks.seed-3.bug-skips.run.html'));
});

it('a diagram is printed, and is the same for a seed and its failure file', async () => {
  const { stdout } = await barksim(['view', ...FAILING, '--format', 'mermaid', '--all']);
  expect(stdout).toContain('sequenceDiagram');
  expect(await barksim(['view', await saveFailure(), '--format', 'mermaid', '--all'])).toMatchObject({
    status: 0,
    stdout,
  });
});

it('a campaign writes pages only with --out', SLOW, async () => {
  const campaign = ['fuzz', ...FAILING, '--seeds', '1', '--no-shrink'];
  await barksim(campaign);
  await barksim([...campaign, '--out', 'out']);
  expect(filesIn('barksim-failures')).toEqual(['ticks.seed-0.bug-skips.json']);
  expect(filesIn('out')).toEqual(['ticks.seed-0.bug-skips.html', 'ticks.seed-0.bug-skips.json']);
});

it.each(['view', 'replay'])('%s refuses a page, and says where failure files come from', async (command) => {
  writeProject({ 'page.html': '<!doctype html>' });
  expect(await barksim([command, 'page.html'])).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/page\.html is not a failure file: .* save a \.json failure file\n$/),
  });
});

it('in a terminal, view says what to do with the file', SLOW, async () => {
  const createStream = () => Object.assign(new PassThrough(), { isTTY: true });
  const streams = { stdin: createStream(), stdout: createStream() };
  await barksim(['view', ...FAILING, '--out', 'page.html'], { streams, env: { TERM: 'xterm' } });
  expect(await text(streams.stdout.end())).toBe('Wrote page.html. To open it, add --open.\n');
});
