import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { describe, expect, it } from 'vitest';
import { THIS_CHECKOUT } from '../src/project-copy.ts';
import { search } from '../src/protocol-zoo/campaigns.ts';
import { plant, PROTOCOLS, readBugs, sourceOf } from '../src/protocol-zoo/catalog.ts';
import { runTimed } from '../src/timed-command.ts';

const bugs = readBugs();

describe('the protocol zoo', () => {
  it('has 48 bugs, of which at least half are missing code', () => {
    expect(new Set(bugs.map(({ name }) => name)).size).toBe(48);
    expect(bugs.filter(({ isMissingCode }) => isMissingCode).length).toBeGreaterThanOrEqual(bugs.length / 2);
  });

  it('has exactly one place for each edit', () => {
    for (const bug of bugs) expect(sourceOf(bug)).not.toBe(sourceOf({ protocol: bug.protocol }));
  });

  it.for(PROTOCOLS)('holds out a third of the bugs of $name', (protocol) => {
    const own = bugs.filter((bug) => bug.protocol === protocol);
    expect(own.filter(({ set }) => set === 'held-out')).toHaveLength(own.length / 3);
  });

  it.for(PROTOCOLS)('passes a seed of the correct $name', (protocol, { onTestFinished }) => {
    const cwd = fs.mkdtempSync(path.join(os.tmpdir(), 'protocol-zoo-'));
    onTestFinished(() => fs.rmSync(cwd, { recursive: true }));
    plant({ protocol }, cwd);
    expect(runTimed(THIS_CHECKOUT, ['run', protocol.scenario, '--seed=2'], { cwd })).toMatchObject({ status: 0 });
  });

  it('ends a search when its processor time is used up', async () => {
    expect(await search(THIS_CHECKOUT, { protocol: PROTOCOLS[0]! }, 0, 0.5)).toEqual({});
  });
});
