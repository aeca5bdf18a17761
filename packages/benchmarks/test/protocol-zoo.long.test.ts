import { describe, expect, it } from 'vitest';
import { THIS_CHECKOUT } from '../src/project-copy.ts';
import { fuzz, search } from '../src/protocol-zoo/campaigns.ts';
import { PROTOCOLS, readBugs, sourceOf } from '../src/protocol-zoo/catalog.ts';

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

  it.for(PROTOCOLS)('passes a seed of the correct $name', async (protocol) => {
    expect(await fuzz(THIS_CHECKOUT, { protocol }, ['--seeds=1'])).toMatchObject({ verdict: 'pass', failures: [] });
  });

  it('ends a search when its processor time is used up', async () => {
    expect(await search(THIS_CHECKOUT, { protocol: PROTOCOLS[0]! }, 0, 0.5)).toEqual({});
  });
});
