import { expect, it } from 'vitest';
import { SLOW } from '../../../testing/test-kit.ts';
import { HARMLESS_MUTANTS_FILE, listMutants, SYSTEMS } from '../src/mutants/catalog.ts';
import { listEdits } from '../src/mutants/edits.ts';
import { describeTrial, runTrial } from '../src/mutants/trial.ts';
import { readJson } from '../src/saved-results.ts';

const MUTANTS = (await Promise.all(SYSTEMS.map(listMutants))).flat();

async function variantsOf(code: string): Promise<string[]> {
  const edits = await listEdits(code);
  return edits.map(({ start, end, replacement }) => code.slice(0, start) + replacement + code.slice(end));
}

it('edits delete guards and statements, and skip syncs', async () => {
  expect(await variantsOf('if (a) host.sendWhenDurable(b);')).toEqual([
    'if (true) host.sendWhenDurable(b);',
    'if (false) host.sendWhenDurable(b);',
    'if (a) ;',
    'if (a) host.send(b);',
  ]);
});

it('an edit keeps the grouping of the operators around it', async () => {
  expect(await variantsOf('const c = !(a || b) && d;')).toContain('const c = (a || b) && d;');
});

it('probes and assertions are left alone', async () => {
  expect(await variantsOf("if (a < b) host.probe.sometimes('c');\nif (!d) throw new Error('e');")).toEqual([]);
});

it('every mutant that is recorded as harmless still exists', () => {
  const recorded = Object.keys(readJson(HARMLESS_MUTANTS_FILE));
  const gone = recorded.filter((id) => !MUTANTS.some((mutant) => mutant.id === id));
  expect(gone, 'their code has changed: remove them from harmless-mutants.json').toEqual([]);
});

it('a trial catches a Raft that elects nobody, and passes the original', SLOW, async () => {
  const mutant = MUTANTS.find(({ change }) => change === '`core.rules.recordVote(state, voter);` → deleted')!;
  const trial = { system: 'raft', firstSeed: 0, maxSeeds: 2, seconds: 1_000 } as const;
  const [original, mutated] = await Promise.all([runTrial(trial), runTrial({ ...trial, mutant })]);
  expect(describeTrial(original, original)).toBe('survived 2 seeds, and changed 0 of the first 2 runs');
  expect(describeTrial(mutated, original)).toMatch(/^caught by raft\/\S+ in raft\/swarm seed 0$/);
});
