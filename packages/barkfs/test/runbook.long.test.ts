/** Executes docs/real/runbook.md on real processes, section by section. */
import { execFile } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { isComplete } from '../src/index.ts';
import { BARKFS, CHUNK_BYTES, runBarkfs, startCluster, until, type TestCluster } from './test-cluster.ts';

const PAGE = fs.readFileSync(new URL('../../../docs/real/runbook.md', import.meta.url), 'utf8');
const PHOTOS = { '/photos/dog': 'woof'.repeat(CHUNK_BYTES), '/photos/old/cat': 'meow' };

let cluster: TestCluster;

interface Drill {
  /** Sets up the situation that the section describes. */
  before?(): unknown;
  after?(): unknown;
}

const DRILLS: Readonly<Record<string, Drill>> = {
  'Check the cluster': {
    async before() {
      for (const directory of ['/photos', '/photos/old']) await cluster.client.mkdir(directory);
      const files = { ...PHOTOS, '/video': 'VIDEO', '/notes': 'NOTES' };
      for (const [file, content] of Object.entries(files)) await cluster.client.put(file, content);
      await untilHealthy();
    },
  },
  'Replace a master': { before: () => loseDisks('m1'), after: untilHealthy },
  'Add a chunk server': {
    async after() {
      await until(async () => (await cluster.client.status()).nodes.at(-1)!.name === 'cs5');
      await untilHealthy();
      await expectRefusal(/cs1 is not drained/, 'remove', 'cs1');
      await expectRefusal(/m2 is a voting master/, 'remove', 'm2');
      await expectRefusal(/expected a voting master and a spare from/, 'replace', 'm2', 'm3');
    },
  },
  'Drain a chunk server': { after: () => until(() => cluster.output().includes('cs1 was removed')) },
  'Remove a dead chunk server': {
    before: () => process.kill(pidOf('cs2'), 'SIGSTOP'),
    after: () => expectRefusal(/too few chunk servers/, 'drain', 'cs3'),
  },
  'Reclaim space from deleted files': { after: () => until(() => replicasWith('VIDEO').length === 0) },
  'Find damaged files': {
    before() {
      for (const file of replicasWith('NOTES')) fs.writeFileSync(file, 'X', { flag: 'r+' });
    },
  },
  'Restore the metadata': {
    async before() {
      await cluster.client.put('/newer', 'NEWER');
      await expectRefusal(/these masters are still up/, 'restore', inTest('monday.backup'), '--masters', '127.0.0.1');
      await loseDisks('m2', 'm3');
    },
    async after() {
      await until(() => replicasWith('NEWER').length === 0);
      await cluster.client.put('/newest', 'works');
      await untilHealthy();
    },
  },
};

/** Extra checks to run before specific commands on the page. */
const CHECKS: Readonly<Record<string, () => Promise<void>>> = {
  async 'barkfs purge --orphans'() {
    const { orphans, registered } = (await cluster.client.status()).leader!;
    expect(orphans).toBeGreaterThan(0);
    await expect(cluster.client.operate({ f: 'drain', server: registered[0]! })).rejects.toThrow('a newer backup');
    expect(replicasWith('NEWER')).toHaveLength(3);
  },
};

const inTest = (name: string): string => path.join(cluster.directory, name);
const pidOf = (name: string): number => Number(fs.readFileSync(path.join(cluster.folder, name, 'pid'), 'utf8'));

function untilHealthy(): Promise<void> {
  return until(async () => {
    const status = await cluster.client.status();
    return isComplete(status) && status.problems.every((problem) => problem.text.includes('corrupt data'));
  });
}

async function loseDisks(...names: readonly string[]): Promise<void> {
  for (const name of names) {
    process.kill(pidOf(name), 'SIGKILL');
    fs.renameSync(path.join(cluster.folder, name, 'disk'), inTest(name));
  }
  await until(async () => {
    const { nodes, leader } = await cluster.client.status();
    const areRetired = nodes.every(({ name, isRetired }) => !names.includes(name) || isRetired === true);
    return areRetired && (names.length === 1 || leader === null);
  });
}

/** Returns the files with this content on the remaining chunk servers. */
function replicasWith(content: string): string[] {
  return ['cs3', 'cs4', 'cs5'].flatMap((name) => {
    const directory = path.join(cluster.folder, name, 'disk', 'files');
    return fs.readdirSync(directory).flatMap((file) => {
      try {
        return fs.readFileSync(path.join(directory, file), 'utf8') === content ? [path.join(directory, file)] : [];
      } catch {
        // The server has just deleted it.
        return [];
      }
    });
  });
}

async function expectRefusal(message: RegExp, ...args: string[]): Promise<void> {
  const result = await runBarkfs(...args, '--dir', cluster.folder);
  expect(result).toEqual({ status: 2, output: expect.stringMatching(message) });
}

function execute(command: string): Promise<{ hasFailed: boolean; output: string }> {
  const options = { cwd: cluster.directory, env: { ...process.env, BARKFS_DIR: cluster.folder } };
  return new Promise((resolve) => {
    execFile(process.execPath, [BARKFS, ...command.split(' ').slice(1)], options, (error, stdout, stderr) =>
      resolve({ hasFailed: error !== null, output: stdout + stderr }),
    );
  });
}

/** Converts expected output to a regex, in which an ellipsis matches any text within a line. */
function patternOf(output: string): RegExp {
  return new RegExp(`^${output.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll('…', '.*')}$`);
}

const sections = PAGE.split(/^## /m)
  .slice(1)
  .map((section) => ({
    heading: section.slice(0, section.indexOf('\n')),
    steps: [...section.matchAll(/^\$ (.*)\n((?:(?!\$ |```).*\n)*)/gm)],
  }));

beforeAll(async () => void (cluster = await startCluster(3, 4)));
afterAll(() => cluster.stop());

test('every drill has a section', () => {
  expect(sections.map(({ heading }) => heading)).toEqual(expect.arrayContaining(Object.keys(DRILLS)));
});

test.each(sections)('$heading: output matches the page and no files are lost', async ({ heading, steps }) => {
  await DRILLS[heading]?.before?.();
  expect(steps).not.toEqual([]);
  for (const [, command, output] of steps) {
    await CHECKS[command!]?.();
    const expected = { hasFailed: /^barkfs: /m.test(output!), output: expect.stringMatching(patternOf(output!)) };
    expect({ command, ...(await execute(command!)) }).toEqual({ command, ...expected });
  }
  await DRILLS[heading]?.after?.();
  for (const [file, content] of Object.entries(PHOTOS))
    expect(await text(await cluster.client.get(file))).toBe(content);
});
