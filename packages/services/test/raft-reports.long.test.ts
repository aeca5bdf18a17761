/** Tests the reports for copies of `examples/async-raft` that each contain one mistake. */
import path from 'node:path';
import { describeFailure, withStory } from '@barksim/debugger';
import { loadScenarioFile, withinProject } from '@barksim/project';
import { callFromEventLoop, failureOf, runSeed } from '@barksim/sim-core';
import { beforeEach, expect, it } from 'vitest';
import { testProject } from '../../../testing/test-kit.ts';
import { copyRaft, edit, SCENARIO } from './support/async-raft.ts';

const CRASH = { kind: 'crash', nodes: [0, 1, 2], at: 400_000, until: 410_000 };

beforeEach(() => copyRaft('udp'));

/** Returns a run's report or error as one line. */
async function run(...faults: object[]): Promise<string> {
  edit(SCENARIO, 'checks: [', `faults: { draw: () => ${JSON.stringify(faults)} }, $&`);
  const text = await withinProject(testProject(), async () => {
    const scenario = (await loadScenarioFile(path.resolve(SCENARIO), process.cwd())).scenarios[0]!;
    const failure = await callFromEventLoop(() => withStory(scenario, failureOf(scenario, runSeed(scenario, '0'))!));
    return describeFailure(failure, undefined, { showsDetails: true });
  }).catch(String);
  return text.replaceAll(/\s+/g, ' ');
}

it.each([
  ['meta.json', 'hardState'],
  ['log.jsonl', 'termAt'],
])('a wrong path for %s is shown along with the files that do exist', async (file, reader) => {
  edit(SCENARIO, file, `data/${file}`);
  expect(await run()).toMatch(new RegExp(`\`disk.${reader}\` finds no .*, which has .*/app/${file} \\(`));
});

it('a vote for id 0 shows that the declared ids start too high', async () => {
  edit(SCENARIO, 'n1: 0, n2: 1, n3: 2', 'n1: 1, n2: 2, n3: 3');
  edit('sim/server.mjs', 'Number(ELECTION_MILLIS)', "hostname() === 'n1' ? 50 : 150");
  expect(await run()).toContain('n1 is a candidate, but its `votedFor` is not 1');
});

it('points out a view that was taken before the storage was read', async () => {
  edit('sim/server.mjs', 'isLoaded ?', 'true ?');
  expect(await run(CRASH)).toContain('the first view of n1 after booting has term 0');
});

it('shows an invalid `message` result along with its packet', async () => {
  edit(SCENARIO, 'request.lastIndex', 'request.index');
  expect(await run()).toMatch(/invalid `lastLogIndex` .* the message is .*"lastIndex":0.* from n\d to n\d/);
});

it('a story shows the request behind a vote, and omits faults that had no effect', async () => {
  edit('src/raft.mjs', 'lastIndex: this.log.length,', 'lastIndex: 99,');
  edit('src/raft.mjs', 'await this.#storage.append(entries.slice(first));', '');
  const everywhere = { nodes: [0, 1, 2], at: 1, until: 900_000 };
  const report = await run(
    // This fault ends before the first HTTP request.
    { kind: 'no-keep-alive', ...everywhere, until: 100 },
    { kind: 'slow-disk', extraMicros: 100, ...everywhere },
  );
  expect(report).toContain('whose request claims a log up to entry 99');
  expect(report).toContain('slow-disk');
  expect(report).not.toContain('Fault (no-keep-alive)');
  expect(report).not.toContain('HTTP');
});
