import fs from 'node:fs';
import path from 'node:path';
import { Writable } from 'node:stream';
import { describeFailure } from '@barksim/debugger';
import { readFailureFile, shrinkFailure } from '@barksim/fuzzer';
import { findScenario } from '@barksim/scenarios';
import { runSeed } from '@barksim/sim-core';
import { beforeEach, describe, expect, it } from 'vitest';
import { filesIn, searchSeeds, SLOW, workingDirectory } from '../../../../../testing/test-kit.ts';
import { shrinkFurtherLines } from '../../../src/output/command-lines.ts';
import { createTerminal } from '../../../src/output/terminal.ts';
import { barksim, LIBRARY, parsed } from '../../support/run-barksim.ts';
import { FAILING, readProjectFile, saveFailure, writeTinyProject } from '../../support/tiny-project.ts';

beforeEach(writeTinyProject);

const LIMIT = ['--max-events', '500000'];

/** Saves a failure that has plenty of events to remove, and returns its file. */
async function saveLongFailure(): Promise<string> {
  const { seed } = await searchSeeds(
    (each) => runSeed(findScenario('raft/swarm')!, each, { bug: 'E9', maxEvents: 3_000 }),
    ({ violations, events }) => violations[0]?.property === 'raft/election-restriction' && events > 1_000,
  );
  return saveFailure(['raft/swarm', '--bug', 'E9', '--seed', seed]);
}

describe('shrink', () => {
  it('writes a smaller failure next to the original, which stays unchanged', SLOW, async () => {
    const file = await saveLongFailure();
    const original = readProjectFile(file);
    const ended = await barksim(['shrink', file, ...LIMIT, '--json']);
    expect(ended.status).toBe(1);
    const shrunk = parsed(ended);
    expect(shrunk.file).toBe(file.replace('.json', '.small.json'));
    expect(shrunk.events).toBeLessThan(JSON.parse(original).events / 10);
    expect(readProjectFile(file)).toBe(original);
    const replayed = parsed(await barksim(['replay', shrunk.file, '--json']));
    expect(replayed).toMatchObject({ outcome: 'reproduced', events: shrunk.events });
  });

  it('never replaces an earlier result with another run', SLOW, async () => {
    const file = await saveLongFailure();
    const earlier = parsed(await barksim(['shrink', file, '--max-events', '50000', '--json'])).file;
    const before = readProjectFile(earlier);
    const later = parsed(await barksim(['shrink', file, '--max-events', '1', '--json'])).file;
    expect(later).toBe(file.replace('.json', '.2.small.json'));
    expect(readProjectFile(earlier)).toBe(before);
    expect(readProjectFile(later.replace('.small', ''))).toBe(readProjectFile(file));
  });

  it('says that it was interrupted and how to continue', SLOW, async () => {
    const file = await saveLongFailure();
    const found = readFailureFile(path.resolve(workingDirectory(), file));
    const small = (await shrinkFailure(findScenario('raft/swarm')!, found, { signal: AbortSignal.abort() }))!;
    expect(describeFailure(small, undefined)).toContain('shrinking, which was interrupted');
    const terminal = createTerminal(process, { NO_COLOR: '1' }, 'barksim');
    expect(shrinkFurtherLines(terminal, file, small)).toEqual([`Shrink further: barksim shrink ${file}`]);
  });

  it('says that it used up its budget and how to continue', async () => {
    const { file } = parsed(await barksim(['run', ...FAILING, '--json']));
    const { stdout } = await barksim(['shrink', file, '--max-events', '100']);
    expect(stdout).toContain('shrinking, which stopped at its event limit');
    expect(stdout).toMatch(new RegExp(`\nShrink further: .* shrink ${file} --max-events 400\n$`));
  });

  it('exits with status 0 if the failure is gone', async () => {
    const { file } = parsed(await barksim(['run', ...FAILING, '--json']));
    const failure = JSON.parse(readProjectFile(file));
    const fixed = { ...failure, options: { ...failure.options, bug: null } };
    fs.writeFileSync(path.join(workingDirectory(), 'fixed.json'), JSON.stringify(fixed));
    const ended = await barksim(['shrink', 'fixed.json', ...LIMIT]);
    expect(ended).toMatchObject({
      status: 0,
      stdout: expect.stringContaining(
        `Not reproduced in the saved run: no violation of "${failure.violation.property}".`,
      ),
    });
  });
});

describe('fuzz', () => {
  it('shrinks the first failure of each finding, unless told otherwise', SLOW, async () => {
    const campaign = ['fuzz', ...FAILING, '--seeds', '2', '--json'];
    const [first, second] = parsed(await barksim(campaign)).failures;
    expect(first.smallFile).toBe(first.file.replace('.json', '.small.json'));
    expect(second.smallFile).toBeNull();
    const hasStory = (file: string): boolean => 'story' in JSON.parse(readProjectFile(file));
    expect([first.file, first.smallFile].map(hasStory)).toEqual([false, true]);
    expect((await barksim(['replay', first.file])).stdout).toContain('What happened');
    const [unshrunk] = parsed(await barksim([...campaign, '--no-shrink'])).failures;
    expect(unshrunk.smallFile).toBeNull();
  });

  it('prints its verdict before it shrinks', SLOW, async () => {
    const countShrunk = (): number => filesIn('out').filter((name) => name.endsWith('.small.json')).length;
    const shrunkAtVerdict: number[] = [];
    const stderr = new Writable({
      write(chunk: Buffer, _encoding, done) {
        if (chunk.includes('1 finding in 1 seed. The full report follows.')) shrunkAtVerdict.push(countShrunk());
        done();
      },
    });
    await barksim(['fuzz', ...FAILING, '--seeds', '1', '--out', 'out'], { streams: { stderr } });
    expect(shrunkAtVerdict).toEqual([0]);
    expect(countShrunk()).toBe(1);
  });

  it('shrinks three findings in a scenario with processes, and the rest in the next campaign', SLOW, async () => {
    // Each node fails at its first restart.
    const program = `import fs from 'node:fs';
      fs.appendFileSync('boots', '.');
      if (fs.readFileSync('boots').length === 2) process.exit(1);
      setInterval(() => {}, 1_000);`;
    fs.writeFileSync(path.join(workingDirectory(), 'exits.mjs'), program);
    const scenario = `import { defineScenario, nodeProcess } from '${LIBRARY}';
      const exits = () => nodeProcess('./exits.mjs');
      const nodes = { a: exits(), b: exits(), c: exits(), d: exits() };
      const rules = { disable: ['checks/exist', 'process/takes-part'] };
      export default defineScenario({ name: 'exits', nodes, faults: ['kill'], rules });`;
    fs.writeFileSync(path.join(workingDirectory(), 'exits.sim.mjs'), scenario);
    const campaign = ['fuzz', 'exits.sim.mjs', '--seeds', '12'];
    const listShrunk = (): string[] => filesIn('barksim-failures').filter((name) => name.endsWith('.small.json'));
    expect((await barksim(campaign)).stderr).toContain('only 3 findings are shrunk');
    expect(listShrunk()).toHaveLength(3);
    await barksim(campaign);
    expect(listShrunk()).toHaveLength(4);
  });
});
