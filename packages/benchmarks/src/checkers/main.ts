/**
 * Benchmarks the checkers, alongside the times for Porcupine (a Go checker) where we have them:
 *
 *     node packages/benchmarks/dist/checkers/main.js [folder with Porcupine's histories and verdicts.json]
 *
 * Each figure is the lowest CPU time over several runs. It includes building a counterexample, but not reading the
 * file. The last row measures the first run in a new process.
 */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { casRegister, keyValue } from '@barksim/checkers';
import { checkHistory, operationsOf, prepareHistory } from '@barksim/checkers/internal';
import { THIS_CHECKOUT } from '../project-copy.ts';
import { markdown } from '../script.ts';
import { processorMillis } from '../stopwatch.ts';
import { generateHistory, type HistoryShape } from './generate-history.ts';

interface Row {
  readonly data: string;
  readonly porcupineMillis: number | string;
  readonly ourMillis: number;
  readonly note?: string;
}

const CORPUS_RUNS = 40;
const DEFAULT_FOLDER = join(THIS_CHECKOUT, '.barksim/oracles/porcupine');
const FIRST_RUN = '--first-run';
const FIRST_RUN_SHAPE: HistoryShape = { operations: 100_000, clients: 5, keys: 100, writes: 'unique' };

const GENERATED: readonly (HistoryShape & { readonly porcupineMillis: number | string; readonly runs: number })[] = [
  { operations: 100_000, clients: 5, keys: 100, writes: 'unique', porcupineMillis: 163, runs: 10 },
  { operations: 100_000, clients: 5, keys: 1, writes: 'unique', porcupineMillis: '12,083 (4.9 GB)', runs: 10 },
  { operations: 100_000, clients: 100, keys: 1, writes: 'unique', porcupineMillis: 'no verdict', runs: 10 },
  { operations: 100_000, clients: 1000, keys: 10_000, writes: 'unique', porcupineMillis: '', runs: 10 },
  { operations: 1000, clients: 20, keys: 1, writes: 'unique', porcupineMillis: 'none in 20 s', runs: 100 },
  { operations: 1_000_000, clients: 5, keys: 100, writes: 'unique', porcupineMillis: '', runs: 3 },
  { operations: 2000, clients: 50, keys: 10, writes: 'append', porcupineMillis: '', runs: 20 },
];

function main([folder = DEFAULT_FOLDER]: readonly string[]): void {
  if (folder === FIRST_RUN) {
    const history = generateHistory(FIRST_RUN_SHAPE);
    console.log(measure(1, () => void checkHistory(history, keyValue())));
    return;
  }
  const rows = [...corpusRows(folder), ...generatedRows()].map(({ data, porcupineMillis, ourMillis, note = '' }) => {
    const theirs = typeof porcupineMillis === 'number' ? porcupineMillis.toFixed(2) : porcupineMillis;
    return [data, Number.isNaN(porcupineMillis) ? '' : theirs, ourMillis.toFixed(2), note];
  });
  console.log(markdown(['data', 'Porcupine ms', 'barksim ms', 'note'], rows).join('\n'));
}

/** Returns the CPU time of the fastest run, in milliseconds. */
function measure(runs: number, run: () => void): number {
  return Math.min(...Array.from({ length: runs }, () => processorMillis(run)));
}

/** Times barksim on Porcupine's test histories. The etcd histories are summed, and only two get their own row. */
function corpusRows(folder: string): Row[] {
  const verdicts = join(folder, 'verdicts.json');
  if (!existsSync(verdicts)) {
    console.log(`skipping Porcupine's histories: ${verdicts} does not exist; run \`npm run fetch-oracles\``);
    return [];
  }
  const { histories } = JSON.parse(readFileSync(verdicts, 'utf8')) as {
    histories: { readonly file: string; readonly porcupineMinMicros?: number }[];
  };
  const rows = [...new Map(histories.map((history) => [history.file, history])).values()].map(
    // `npm run fetch-oracles` doesn't run Porcupine, so its verdicts have no times.
    ({ file, porcupineMinMicros = NaN }): Row => {
      const { operations } = operationsOf(prepareHistory(readFileSync(join(folder, file), 'utf8'), {}));
      const specification = isEtcd(file) ? casRegister() : keyValue('');
      const ourMillis = measure(CORPUS_RUNS, () => void checkHistory(operations, specification));
      return { data: file, porcupineMillis: porcupineMinMicros / 1000, ourMillis };
    },
  );
  const etcd = rows.filter(({ data }) => isEtcd(data));
  const porcupineMillis = etcd.reduce((sum, row) => sum + (row.porcupineMillis as number), 0);
  const ourMillis = etcd.reduce((sum, row) => sum + row.ourMillis, 0);
  const total = { data: `${etcd.length} etcd histories, sum of best times`, porcupineMillis, ourMillis };
  return [total, ...rows.filter(({ data }) => !isEtcd(data) || /_00[27]\.log$/.test(data))];
}

function isEtcd(file: string): boolean {
  return file.startsWith('etcd/');
}

function generatedRows(): Row[] {
  const rows = GENERATED.map(({ porcupineMillis, runs, ...shape }): Row => {
    const history = generateHistory(shape);
    const heapBefore = process.memoryUsage().heapUsed;
    checkHistory(history, keyValue());
    const heapGrowth = Math.max(0, process.memoryUsage().heapUsed - heapBefore) / 1e6;
    const ourMillis = measure(runs, () => void checkHistory(history, keyValue()));
    return { data: describeShape(shape), porcupineMillis, ourMillis, note: `heap +${heapGrowth.toFixed(0)} MB` };
  });
  const { stdout } = spawnSync(process.execPath, [fileURLToPath(import.meta.url), FIRST_RUN], { encoding: 'utf8' });
  const data = `${describeShape(FIRST_RUN_SHAPE)}, first run`;
  return [...rows, { data, porcupineMillis: '', ourMillis: Number(stdout) }];
}

function describeShape({ operations, clients, keys, writes }: HistoryShape): string {
  const [size, clientCount, keyCount] = [operations, clients, keys].map((number) => number.toLocaleString('en'));
  const values = writes === 'unique' ? 'unique values' : 'appends and gets';
  return `${size} ${values}, ${clientCount} clients, ${keyCount} ${keys === 1 ? 'key' : 'keys'}`;
}

main(process.argv.slice(2));
