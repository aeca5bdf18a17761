/** Tests `--coverage` and the `codeCoverage` option. The `processes` package tests which lines count. */
import fs from 'node:fs';
import path from 'node:path';
import { beforeEach, describe, expect, it, vi } from 'vitest';
import { SLOW, workingDirectory } from '../../../../../testing/test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
import { assertHoldsInProject, barksim, parsed } from '../../support/run-barksim.ts';

const FILES = {
  'starts.mjs': `import fs from 'node:fs';
try {
  const text = fs.readFileSync('starts', 'utf8');
  console.log(text);
} catch {}
fs.writeFile('starts', 'again', (error) => {
  if (error)
    console.error(error.message);
});
setInterval(() => {}, 1000);`,
  'starts.sim.mjs': `import { defineScenario, eventually, nodeProcess } from 'barksim';
export default defineScenario({
  name: 'starts',
  nodes: { a: nodeProcess('./starts.mjs') },
  duration: '5s',
  faults: ['kill'],
  checks: [eventually('ends', () => true)],
});`,
};

const LCOV = 'coverage/barksim/starts.lcov';
const UNREACHED = 'Error handlers that no seed reached\n  starts.mjs:7  if (error)\n';

/** Returns the lcov file's contents and deletes it. */
function takeLcov(): string {
  const file = path.join(workingDirectory(), LCOV);
  const text = fs.readFileSync(file, 'utf8');
  fs.rmSync(file);
  return text;
}

beforeEach(() => {
  installPackages();
  for (const [name, text] of Object.entries(FILES)) fs.writeFileSync(path.join(workingDirectory(), name), text);
});

describe('code coverage', () => {
  it('is written as lcov, and the error handlers that did not run are listed', async () => {
    const { stdout, status } = await barksim(['run', 'starts', '--seed', 'no-faults', '--coverage']);
    expect(stdout).toContain(`Code coverage: 5 of 7 lines and 1 of 2 error handlers, in 1 file\n  written to ${LCOV}`);
    expect(stdout).toContain(UNREACHED);
    expect(takeLcov().trim().split('\n').join(' ')).toBe(
      'TN: SF:starts.mjs DA:2,1 DA:3,1 DA:4,0 DA:6,1 DA:7,1 DA:8,0 DA:10,1 LF:7 LH:5 end_of_record',
    );
    expect(status).toBe(0);
  });

  it('is the same for workers, shards and tests, and does not change the runs', SLOW, async () => {
    const fuzz = async (...args: string[]): Promise<any> =>
      parsed(await barksim(['fuzz', 'starts', '--seeds', '6', '--json', ...args]));
    const { fingerprint, tested, codeCoverage } = await fuzz('--coverage');
    const lcov = takeLcov();
    expect(lcov).toContain(`DA:2,${tested.nodes.a.a.boots}\n`);
    expect(codeCoverage.unreachedHandlers).toEqual([{ file: 'starts.mjs', line: 7, kind: 'if (error)' }]);

    await fuzz('--coverage', '--workers', '2');
    expect(takeLcov()).toBe(lcov);

    for (const shard of ['1', '2']) await fuzz('--coverage', '--shard', `${shard}/2`, '--out', shard);
    expect((await barksim(['merge', '1', '2'])).stdout).toContain(UNREACHED);
    expect(takeLcov()).toBe(lcov);

    const write = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    await assertHoldsInProject('starts', { seeds: 6, codeCoverage: true });
    expect(write).toHaveBeenCalledWith(expect.stringContaining(UNREACHED));
    expect(takeLcov()).toBe(lcov);

    await fuzz('--shard', '2/2', '--out', '2');
    expect((await barksim(['merge', '1', '2'])).stdout).toContain('differs from a newer campaign in --coverage');
    expect((await fuzz()).fingerprint).toBe(fingerprint);
  });

  it('is refused for a scenario without processes', async () => {
    const { stderr, status } = await barksim(['fuzz', 'raft/swarm', '--coverage']);
    expect(stderr).toContain("--coverage only measures Node.js processes, and raft/swarm doesn't have any");
    expect(status).toBe(2);
  });
});
