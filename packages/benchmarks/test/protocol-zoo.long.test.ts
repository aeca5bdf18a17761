import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { THIS_CHECKOUT } from '../src/project-copy.ts';
import { search } from '../src/protocol-zoo/campaigns.ts';
import { GO, plant, PROTOCOLS, readBugs, sourceOf, type Protocol, type Variant } from '../src/protocol-zoo/catalog.ts';

const BARKSIM = path.join(THIS_CHECKOUT, 'packages/barksim/bundle/main.js');
const bugs = readBugs();
const hasGo = process.platform === 'linux' && spawnSync(GO, ['version']).status === 0;
const isInGo = ({ source }: Protocol): boolean => source.endsWith('.go');

/** One project for each source text, so that the correct Go program is only built once. */
const projects = new Map<string, string>();
afterAll(() => projects.forEach((folder) => fs.rmSync(folder, { recursive: true })));

function run(variant: Variant, scenario: string) {
  const source = sourceOf(variant);
  if (!projects.has(source)) {
    projects.set(source, fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-zoo-')));
    plant(variant, projects.get(source)!);
  }
  const cwd = projects.get(source)!;
  return spawnSync(process.execPath, [BARKSIM, 'run', scenario, '--seed=2'], { cwd, encoding: 'utf8' });
}

describe('the protocol zoo', () => {
  it('has 59 bugs, six of which run in two modes, and at least half are omissions', () => {
    expect(new Set(bugs.map(({ name }) => name)).size).toBe(65);
    expect(bugs.filter(({ isMissingCode }) => isMissingCode).length).toBeGreaterThanOrEqual(bugs.length / 2);
  });

  it('matches each edit exactly once in the source', () => {
    for (const bug of bugs) expect(sourceOf(bug)).not.toBe(sourceOf({ protocol: bug.protocol }));
  });

  it('matches each witness exactly once in the source', () => {
    for (const { protocol, edits, witness } of bugs.filter((bug) => ['raft', 'abd'].includes(bug.protocol.name)))
      expect(sourceOf({ protocol, edits: [...edits, witness!] })).toContain('wrongIf(');
  });

  const withHeldOutBugs = PROTOCOLS.filter((each) => !isInGo(each) && each.name !== 'percolator');
  it.for(withHeldOutBugs)('holds out a third of the $name bugs', (protocol) => {
    const own = bugs.filter((bug) => bug.protocol === protocol);
    expect(own.filter(({ set }) => set === 'held-out')).toHaveLength(own.length / 3);
  });

  it.for(PROTOCOLS)('passes $name when no bug is planted', (protocol, { skip }) => {
    skip(isInGo(protocol) && !hasGo);
    expect(run({ protocol }, protocol.scenario)).toMatchObject({ status: 0 });
  });

  const written = bugs.filter(({ protocol }) => protocol.name === 'go-raft');
  it.runIf(hasGo).for(written)('has a handwritten run that loses a key only with $name', (bug) => {
    const scenario = path.posix.basename(bug.name);
    expect(run(bug, scenario)).toMatchObject({ status: 1, stdout: expect.stringContaining('has lost the key a') });
    expect(run({ protocol: bug.protocol }, scenario)).toMatchObject({ status: 0 });
  });

  it('ends a search when its CPU time is used up', async () => {
    expect(await search(THIS_CHECKOUT, { protocol: PROTOCOLS[0]! }, 0, 0.5)).toEqual({});
  });
});
