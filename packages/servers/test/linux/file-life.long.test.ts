/** The story of a lost write shows what a Linux program did with the files that it wrote for that request. */
import path from 'node:path';
import { beforeEach, expect, it } from 'vitest';
import { defineScenario } from '@barksim/authoring';
import { withStory } from '@barksim/debugger';
import { nodeProcess } from '@barksim/services';
import { callFromEventLoop, failureOf, runSeed, SECOND, type Fault } from '@barksim/sim-core';
import { linuxServer } from '../../src/index.ts';
import { needPython, pythonProgram } from '../python-program.ts';
import { writeFiles } from '../write-files.ts';

const CLIENT = `
  import { setTimeout as sleep } from 'node:timers/promises';
  await fetch('http://store:7000/id17', { method: 'PUT' });
  await sleep(500);
  await fetch('http://store:7000/compact');
  await sleep(3000);
  await fetch('http://store:7000/id17');
  throw new Error('id17 is lost');`;

beforeEach(needPython);

async function linesAboutFiles(mistake: string, faults: Fault[], about = 'file operations'): Promise<string[]> {
  const client = path.join(writeFiles({ 'client.mjs': CLIENT }), 'client.mjs');
  const nodes = {
    store: linuxServer({ ...pythonProgram(new URL('rotating-log.py', import.meta.url), mistake), port: 7000 }),
    client: nodeProcess(client, { waitFor: ['store:7000'] }),
  };
  const scenario = defineScenario({ name: 'test/file-life', nodes, faults, duration: '10s' });
  const failure = failureOf(scenario, await callFromEventLoop(() => runSeed(scenario, '1')))!;
  expect(failure.violation.seen).toContain('id17 is lost');
  const { story } = await callFromEventLoop(() => withStory(scenario, failure));
  return story!.lines.map(({ text }) => text).filter((text) => text.includes(about));
}

const KILL: Fault = { kind: 'kill', nodes: [0], at: 2 * SECOND, until: 3 * SECOND };

it.each([
  ['removes', 'rename log to old, unlink old'],
  ['replaces', 'truncate log to 100 bytes, rename table to log'],
  ['truncates', 'truncate log to 0 bytes'],
])('follows the file until the program %s it', async (mistake, calls) => {
  expect(await linesAboutFiles(mistake, [KILL])).toEqual([
    expect.stringMatching(
      /^store: file operations during #\d+: create log, write 6 bytes to log at offset 0 \(in 2 calls\), fsync log$/,
    ),
    `store: later file operations: create table, ${calls}`,
  ]);
});

it('marks a sync that has not finished when the client gets its reply', async () => {
  expect(await linesAboutFiles('syncs-late', [KILL])).toEqual([expect.stringMatching(/fsync log \(unfinished\)$/)]);
});

it('lists a sync of the whole disk', async () => {
  expect(await linesAboutFiles('syncs-all', [KILL])).toEqual([expect.stringMatching(/, sync \/data$/)]);
});

it('says which byte has rotted', async () => {
  const rot: Fault = { kind: 'bit-rot', node: 0, filePrefix: 'log', at: KILL.at - 1 };
  expect(await linesAboutFiles('none', [rot, KILL], 'damaged at')).toEqual([
    expect.stringMatching(/^store: log is damaged at offset \d$/),
  ]);
});

it('leaves the files out if the program never restarts', async () => {
  expect(await linesAboutFiles('removes', [])).toEqual([]);
});
