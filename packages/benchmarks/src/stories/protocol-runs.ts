/** Loads the first failing run, before and after shrinking, for each bug in docs/internals/protocol-zoo.md. */
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { shrinkFailure } from '@barksim/fuzzer';
import { findLayout, loadScenarioFiles, registerTypeScriptHooks } from '@barksim/project';
import { callFromEventLoop, failureOf, replayOptions, runSeed, type Failure, type Scenario } from '@barksim/sim-core';
import { THIS_CHECKOUT } from '../project-copy.ts';
import { plant, readBugs, type ProtocolBug, type Variant } from '../protocol-zoo/catalog.ts';
import { readJson, saveEntry } from '../saved-results.ts';
import type { Mistake, PlantedRun, StoredRun } from './planted-runs.ts';
import { WRONG_IF } from './wrong-events.ts';

const RUNS_FILE = new URL('../../golden/protocol-runs.json', import.meta.url);
const MAX_SEEDS = 1_000;

type Form = 'found' | 'shrunk';
/** A bug's failing run before and after shrinking, or null if we've given up on finding one. */
type StoredRuns = Readonly<Record<Form, StoredRun>> | null;

const storedRuns = readJson<Record<string, StoredRuns>>(RUNS_FILE);
/** Both forms of a bug share one search, even if it fails. */
const searches = new Map<string, Promise<StoredRuns>>();

/**
 * Lists either the bugs that barksim was tuned on or those held out for evaluation. Skips bugs in Go programs, because
 * we can't detect when they take effect.
 */
export function protocolBugs(set: ProtocolBug['set'], form: Form): Mistake[] {
  return readBugs()
    .filter((bug) => bug.set === set && !bug.protocol.source.endsWith('.go'))
    .map((bug) => ({
      name: form === 'found' ? bug.name : `${bug.name}/shrunk`,
      load: (folder, renews) => loadRun(bug, form, folder, renews),
    }));
}

/** Loads a bug's failing run from `RUNS_FILE`. With `renews`, first replaces runs that are missing or now pass. */
async function loadRun(bug: ProtocolBug, form: Form, folder: string, renews = false): Promise<PlantedRun | undefined> {
  const { name, protocol, edits, witness } = bug;
  const scenario = await loadVariant(bug, folder);
  if (renews && (await needsRenewal(scenario, storedRuns[name]))) {
    console.log(`searching for ${name}`);
    if (!searches.has(name)) searches.set(name, search(scenario, await loadVariant({ protocol }, folder)));
    storedRuns[name] = await searches.get(name)!;
    saveEntry(RUNS_FILE, name, storedRuns[name]);
  }
  if (storedRuns[name] === undefined) throw new Error('it has no stored run: run `npm run rewrite`');
  const stored = storedRuns[name]?.[form];
  if (stored === undefined) return undefined;
  if (witness === undefined) return { ...stored, scenario, correct: await loadVariant({ protocol }, folder) };
  const printing = [witness[0], witness[1].replace('wrongIf', WRONG_IF)] as const;
  return { ...stored, scenario, witnessed: await loadVariant({ protocol, edits: [...edits, printing] }, folder) };
}

function failureIn(scenario: Scenario, { seed, options = {} }: StoredRun): Promise<Failure | undefined> {
  return callFromEventLoop(() => failureOf(scenario, runSeed(scenario, seed, options), options));
}

async function needsRenewal(scenario: Scenario, runs: StoredRuns | undefined): Promise<boolean> {
  if (runs === undefined) return true;
  for (const run of Object.values(runs ?? {})) if ((await failureIn(scenario, run)) === undefined) return true;
  return false;
}

/** Throws if no seed fails, or if the correct protocol fails too. */
async function search(scenario: Scenario, correct: Scenario): Promise<StoredRuns> {
  for (let seed = 0; seed < MAX_SEEDS; seed += 1) {
    const found = { seed: String(seed) };
    const failure = await failureIn(scenario, found);
    if (failure === undefined) continue;
    const alarm = (await failureIn(correct, found))?.violation;
    if (alarm !== undefined) throw new Error(`the correct protocol violates ${alarm.property} with seed ${seed}`);
    const shrunk = (await shrinkFailure(scenario, failure))!;
    return { found, shrunk: { seed: shrunk.seed, options: replayOptions(shrunk), foundIn: shrunk.foundIn! } };
  }
  throw new Error('not found again. To give up, set it to null in packages/benchmarks/golden/protocol-runs.json');
}

async function loadVariant(variant: Variant, folder: string): Promise<Scenario> {
  await shareEngine(folder);
  const directory = fs.mkdtempSync(path.join(folder, variant.protocol.name));
  plant(variant, directory);
  const wanted = variant.protocol.scenario;
  const files = await loadScenarioFiles(await findLayout(directory), wanted);
  return files.flatMap(({ scenarios }) => scenarios).find(({ name }) => name === wanted)!;
}

/** Makes scenario files import the unbundled barksim, so that they share the engine with this process. */
async function shareEngine(folder: string): Promise<void> {
  const manifest = path.join(folder, 'package.json');
  if (fs.existsSync(manifest)) return;
  const exports = {
    '.': './dist/index.js',
    './protocols': './dist/entries/protocols.js',
    './raft': './dist/entries/raft.js',
  };
  fs.writeFileSync(manifest, JSON.stringify({ name: 'barksim', exports }));
  fs.symlinkSync(path.join(THIS_CHECKOUT, 'packages', 'barksim', 'dist'), path.join(folder, 'dist'), 'junction');
  await registerTypeScriptHooks(pathToFileURL(manifest).href);
}
