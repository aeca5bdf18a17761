/** Loads the first failing run, before and after shrinking, for each bug in docs/internals/protocol-zoo.md. */
import fs from 'node:fs';
import path from 'node:path';
import { pathToFileURL } from 'node:url';
import { shrinkFailure } from '@barksim/fuzzer';
import { findLayout, loadScenarioFiles, registerTypeScriptHooks } from '@barksim/project';
import { callFromEventLoop, failureOf, replayOptions, runSeed, type Scenario } from '@barksim/sim-core';
import { THIS_CHECKOUT } from '../project-copy.ts';
import { plant, readBugs, type ProtocolBug, type Variant } from '../protocol-zoo/catalog.ts';
import { readJson, writeEntries } from '../saved-results.ts';
import { processorSeconds } from '../stopwatch.ts';
import type { Mistake, PlantedRun, StoredRun } from './planted-runs.ts';
import { WRONG_IF } from './wrong-events.ts';

const RUNS_FILE = new URL('../../golden/protocol-runs.json', import.meta.url);
const SEARCH_SECONDS = 15;

type Form = 'found' | 'shrunk';
/** A bug's failing run before and after shrinking, or null if the search found no failure. */
type StoredRuns = Readonly<Record<Form, StoredRun>> | null;

const storedRuns = readJson<Record<string, StoredRuns>>(RUNS_FILE);

/**
 * Lists either the bugs that barksim was tuned on or those held out for evaluation. Skips bugs in Go programs, because
 * we can't detect when they take effect.
 */
export function protocolBugs(set: ProtocolBug['set'], form: Form): Mistake[] {
  return readBugs()
    .filter((bug) => bug.set === set && !bug.protocol.source.endsWith('.go'))
    .map((bug) => ({
      name: form === 'found' ? bug.name : `${bug.name}/shrunk`,
      load: (folder) => loadRun(bug, form, folder),
    }));
}

/** Loads a bug's failing run from `RUNS_FILE`. If the bug isn't listed yet, searches for such a run and saves it. */
async function loadRun(bug: ProtocolBug, form: Form, folder: string): Promise<PlantedRun | undefined> {
  const { name, protocol, edits, witness } = bug;
  const scenario = await loadVariant(bug, folder);
  if (storedRuns[name] === undefined) {
    storedRuns[name] = await search(scenario);
    const sorted = Object.entries(storedRuns).sort(([left], [right]) => (left < right ? -1 : 1));
    writeEntries(RUNS_FILE, sorted);
  }
  const stored = storedRuns[name]?.[form];
  if (stored === undefined) return undefined;
  if (witness === undefined) return { ...stored, scenario, correct: await loadVariant({ protocol }, folder) };
  const printing = [witness[0], witness[1].replace('wrongIf', WRONG_IF)] as const;
  return { ...stored, scenario, witnessed: await loadVariant({ protocol, edits: [...edits, printing] }, folder) };
}

async function search(scenario: Scenario): Promise<StoredRuns> {
  const endSeconds = processorSeconds() + SEARCH_SECONDS;
  for (let seed = 0; processorSeconds() < endSeconds; seed += 1) {
    const found = await callFromEventLoop(() => failureOf(scenario, runSeed(scenario, String(seed)), {}));
    if (found === undefined) continue;
    const shrunk = (await shrinkFailure(scenario, found))!;
    return {
      found: { seed: found.seed },
      shrunk: { seed: shrunk.seed, options: replayOptions(shrunk), foundIn: shrunk.foundIn! },
    };
  }
  return null;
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
