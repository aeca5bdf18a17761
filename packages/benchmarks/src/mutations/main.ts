/**
 * Measures how many random mistakes in the compiled BarkFS its swarm finds (docs/internals/mutations.md).
 *
 * Usage: node packages/benchmarks/dist/mutations/main.js --results FILE [--count 200] [--seeds 500] [--draw SEED]
 *   [--only REGEXP] [--workers 1] [--write]
 */
import { fork, type ChildProcess } from 'node:child_process';
import { parseArgs } from 'node:util';
import { publish, refuse } from '../script.ts';
import {
  appendLine,
  counted,
  formatMutation,
  formatResults,
  readResults,
  SURVIVED,
  type Header,
  type Result,
  type Verdict,
} from './results.ts';
import { drawSample, type SampleOptions } from './sample.ts';

const PAGE = new URL('../../../../docs/internals/mutations.md', import.meta.url);
/** A mutation may fill the memory. The limit ends its worker soon. */
const WORKER_FLAGS = ['--max-old-space-size=1024'];

const { values } = parseArgs({
  options: {
    results: { type: 'string' },
    count: { type: 'string', default: '200' },
    seeds: { type: 'string', default: '500' },
    draw: { type: 'string', default: 'barkfs' },
    only: { type: 'string', default: '' },
    workers: { type: 'string', default: '1' },
    write: { type: 'boolean', default: false },
  },
});
const path = values.results ?? refuse('--results is missing: expected the file that keeps the results');
const earlier = readResults(path);
// A file continues with its own options.
const options: SampleOptions = earlier?.header ?? {
  draw: values.draw,
  count: positive('count'),
  seeds: positive('seeds'),
  only: values.only,
};
const workerCount = positive('workers');
const { code, possible, drawn } = drawSample(options);
const header: Header = earlier?.header ?? { ...options, code, possible };
const results = earlier?.results ?? [];
const waiting = [...drawn.keys()].filter((number) => !results.some((result) => result.number === number));
let inProgress = 0;

function positive(name: 'count' | 'seeds' | 'workers'): number {
  const value = Number(values[name]);
  return Number.isInteger(value) && value > 0 ? value : refuse(`--${name} is ${values[name]}: expected an integer > 0`);
}

function needsMore(): boolean {
  return waiting.length > 0 && counted(results).length + inProgress < options.count;
}

/** Returns undefined if the worker has run out of memory. Ends the script if it has failed otherwise. */
function nextMessage(worker: ChildProcess): Promise<Verdict | undefined> {
  return new Promise((resolve) => {
    worker.removeAllListeners('exit');
    worker.once('message', resolve);
    worker.once('exit', (_code, signal) => (signal === 'SIGABRT' ? resolve(undefined) : refuse('a worker has failed')));
  });
}

/** Judges mutations in a new worker, until there are enough or the worker has died. */
async function useWorker(): Promise<void> {
  const worker = fork(new URL('worker.js', import.meta.url), [JSON.stringify(options)], { execArgv: WORKER_FLAGS });
  await nextMessage(worker);
  while (needsMore()) {
    const number = waiting.shift()!;
    inProgress += 1;
    worker.send(number);
    const verdict = await nextMessage(worker);
    inProgress -= 1;
    record(number, verdict ?? { outcome: 'out of memory', runs: 1 });
    if (verdict === undefined) return useWorker();
  }
  worker.removeAllListeners('exit').disconnect();
}

function record(number: number, verdict: Verdict): void {
  const { file, scope, original, replacement } = drawn[number]!;
  const toClassify = verdict.outcome === SURVIVED ? { class: '', why: '' } : {};
  const result: Result = { number, ...verdict, ...toClassify, file, scope, original, replacement };
  results.push(result);
  appendLine(path, result);
  console.error(`${counted(results).length} of ${options.count}: ${verdict.outcome} | ${formatMutation(result)}`);
}

if (needsMore()) {
  if (header.code !== code) refuse(`BarkFS has changed since ${path} was begun: expected another file`);
  if (earlier === undefined) appendLine(path, header);
  await Promise.all(Array.from({ length: workerCount }, useWorker));
}
publish(PAGE, 'mutations', formatResults(header, results));
