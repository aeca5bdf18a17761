/**
 * Tests whether the real PostgreSQL is deterministic on a busy machine. Each seed runs in one worker, and then again in one
 * of two workers, after other seeds. The fingerprints and all bytes of the server must be the same.
 *
 *     node packages/benchmarks/dist/service-zoo/compare-runs.js [--seeds 1000] [--busy-loops 2]
 */
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import os from 'node:os';
import { parseArgs } from 'node:util';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';
import { runSeed } from 'barksim';
import type { Scenario } from '@barksim/sim-core';
import { parseCount } from '../script.ts';
import { readBugs, ZOO_DIRECTORY } from './catalog.ts';

type Digests = (readonly [seed: number, digest: string])[];

if (isMainThread) await compare();
else parentPort!.postMessage(await digestRuns(workerData as number[]));

async function compare(): Promise<void> {
  const { values } = parseArgs({
    options: {
      seeds: { type: 'string', default: '1000' },
      'busy-loops': { type: 'string', default: String(os.availableParallelism()) },
    },
  });
  const seeds = Array.from({ length: parseCount('seeds', values.seeds) }, (_, seed) => seed);
  const loopCount = parseCount('busy-loops', values['busy-loops'], 0);
  for (let i = 0; i < loopCount; i += 1) new Worker('for (;;);', { eval: true }).unref();
  const first = new Map(await inWorker(seeds));
  const halves = [0, 1].map((half) => seeds.filter((seed) => seed % 2 === half).toReversed());
  const second = (await Promise.all(halves.map(inWorker))).flat();
  const mismatches = second.flatMap(([seed, digest]) => (first.get(seed) === digest ? [] : seed));
  const distinctCount = new Set(first.values()).size;
  console.log(`${second.length} seeds, ${distinctCount} distinct runs, ${loopCount} busy loops`);
  console.log(mismatches.length === 0 ? 'no mismatch' : `mismatches: seeds ${mismatches.join(', ')}`);
  process.exit(mismatches.length === 0 ? 0 : 3);
}

async function inWorker(seeds: readonly number[]): Promise<Digests> {
  return (await once(new Worker(new URL(import.meta.url), { workerData: seeds }), 'message'))[0];
}

/** The seeds take turns among the twins that use PostgreSQL. Twins do not fail, and so run through all their faults. */
async function digestRuns(seeds: readonly number[]): Promise<Digests> {
  const files = readBugs().flatMap(({ name, needsPostgres }) => (needsPostgres ? `${name}/${name}.sim.mjs` : []));
  const modules = await Promise.all(files.map((file) => import(new URL(file, ZOO_DIRECTORY).href)));
  const scenarios = modules.map(({ twin }) => failingAtTheEnd(twin));
  const digests: Digests = [];
  for (const seed of seeds) {
    const { fingerprint, tapes } = await runSeed(scenarios[seed % scenarios.length]!, String(seed));
    if (tapes === undefined) throw new Error(`seed ${seed} has no tape`);
    digests.push([
      seed,
      createHash('sha256')
        .update(JSON.stringify([fingerprint, tapes]))
        .digest('hex'),
    ]);
  }
  return digests;
}

/** Only the report of a failure has the tapes, which contain every reply of the server. */
function failingAtTheEnd(scenario: Scenario): Scenario {
  return {
    ...scenario,
    build: (plan, bug) => ({
      ...scenario.build(plan, bug),
      observer: (_view, report) => ({
        afterEvent() {},
        atTheEnd: () => report.violation('end', 'the run goes on', 'it has ended', []),
        save() {},
        load() {},
      }),
    }),
  };
}
