/** Benchmarks each file store in turn with the same HTTP client, and prints the median results. */
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import http from 'node:http';
import { text } from 'node:stream/consumers';
import { ownSeconds } from '../tree-time.ts';
import { markdownRow } from '../script.ts';
import { median, quantile } from '../stopwatch.ts';
import { FILE_STORES, type FileStore } from './file-stores.ts';
import { inTemporaryFolder } from './local-barkfs.ts';

interface Load {
  readonly name: string;
  readonly files: number;
  readonly bytes: number;
  readonly clients: number;
}

const WARM_UP: readonly Load[] = [
  { name: 'warm-small', files: 1_500, bytes: 4_096, clients: 16 },
  { name: 'warm-large', files: 2, bytes: 16e6, clients: 2 },
];
const LOADS: readonly Load[] = [
  { name: 'large', files: 4, bytes: 64e6, clients: 2 },
  { name: 'small', files: 1_500, bytes: 4_096, clients: 16 },
  { name: 'single', files: 200, bytes: 4_096, clients: 1 },
];

type Figures = Record<string, number>;

export async function speedDrill(rounds: number): Promise<void> {
  const samples: Record<string, Record<string, number[]>> = {};
  for (let round = 1; round <= rounds; round += 1) {
    for (const [name, start] of Object.entries(FILE_STORES)) {
      const figures = await inTemporaryFolder(async (folder) => measureStore(await start(folder)));
      console.error(`round ${round}, ${name}: ${Object.values(figures).map(rounded).join(' ')}`);
      for (const [figure, value] of Object.entries(figures)) {
        const byStore = (samples[figure] ??= {});
        (byStore[name] ??= []).push(value);
      }
    }
  }
  console.log(`| | ${Object.keys(FILE_STORES).join(' | ')} |`);
  for (const [figure, byStore] of Object.entries(samples))
    console.log(markdownRow([figure, ...Object.values(byStore).map(median).map(rounded)]));
}

async function measureStore(store: FileStore): Promise<Figures> {
  const figures: Figures = {};
  try {
    for (const load of [...WARM_UP, ...LOADS]) {
      const data = randomBytes(load.bytes);
      for (const method of ['PUT', 'GET']) {
        const measured = await measureLoad(store, load, method, data);
        if (!LOADS.includes(load)) continue;
        for (const [unit, value] of Object.entries(measured)) figures[`${load.name} ${method}, ${unit}`] = value;
      }
    }
    return figures;
  } finally {
    await store.stop();
  }
}

async function measureLoad(
  store: FileStore,
  { name, files, bytes, clients }: Load,
  method: string,
  data: Buffer,
): Promise<Figures> {
  const startMillis = performance.now();
  const startCpuMillis = processorMillis(store);
  const latencies: number[] = [];
  let next = 0;
  const client = async (): Promise<void> => {
    while (next < files) {
      const sentMillis = performance.now();
      await transfer(store, method, `${name}-${next++}`, data);
      latencies.push(performance.now() - sentMillis);
    }
  };
  await Promise.all(Array.from({ length: clients }, client));
  if (clients === 1) return { 'median ms': quantile(latencies, 0.5), '99% ms': quantile(latencies, 0.99) };
  const [unit, amount] = bytes > 1e6 ? ['MB', (files * bytes) / 1e6] : ['files', files];
  return {
    [`${unit}/s`]: (1_000 * amount) / (performance.now() - startMillis),
    [`${unit} per CPU second`]: (1_000 * amount) / (processorMillis(store) - startCpuMillis),
  };
}

async function transfer({ urlOf, headers }: FileStore, method: string, file: string, data: Buffer): Promise<void> {
  const request = http.request(urlOf(file), { method, headers }).end(method === 'PUT' ? data : undefined);
  const [response] = await once(request, 'response');
  if (response.statusCode >= 300) throw new Error(`${method} ${file}: ${response.statusCode} ${await text(response)}`);
  let offset = 0;
  let isEqual = true;
  response.on('data', (part: Buffer) => {
    isEqual &&= part.equals(data.subarray(offset, offset + part.length));
    offset += part.length;
  });
  await once(response, 'end');
  if (method === 'GET' && !(isEqual && offset === data.length)) throw new Error(`${file} has the wrong content`);
}

/** Sums the CPU time of all servers. */
function processorMillis({ pids }: FileStore): number {
  return pids.reduce((sum, pid) => sum + 1_000 * ownSeconds(pid), 0);
}

function rounded(value: number): number {
  return Number(value.toPrecision(3));
}
