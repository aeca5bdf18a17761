/** `barkfs put` and `barkfs get`: copy a file or a folder, with a progress bar for slow transfers. */
import { isUtf8 } from 'node:buffer';
import fs from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { SetupError } from 'barksim/host';
import progress from 'cli-progress';
import type { BarkfsClient, RemoteEntry } from '../client.ts';
import { ignoring } from '../http-error.ts';
import { isValidName } from '../files/paths.ts';
import { mapInParallel } from '../in-parallel.ts';
import { formatBytes } from './quantities.ts';

const PARALLEL_FILES = 8;
const BAR_DELAY_MILLIS = 500;

interface Transfer {
  readonly local: string;
  readonly remote: string;
  readonly size: number;
}

/** A pass-through stream that counts bytes. */
type Counter = (source: AsyncIterable<Buffer>) => AsyncIterable<Buffer>;

/** Uploads a file or folder. As with `cp -r`, it goes inside `target` if that is a directory. */
export async function upload(client: BarkfsClient, source: string, target: string): Promise<void> {
  const transfers: Transfer[] = [];
  async function add(local: string, remote: string, stats: fs.Stats): Promise<void> {
    if (stats.isFile()) return void transfers.push({ local, remote, size: stats.size });
    if (!stats.isDirectory()) return console.error(`Skipped ${local}: BarkFS only supports files and directories.`);
    await client.mkdir(remote).catch(ignoring(405));
    for (const bytes of fs.readdirSync(local, 'buffer')) {
      const name = bytes.toString();
      const child = path.join(local, name);
      if (isUtf8(bytes) && isValidName(name)) await add(child, `${remote}/${name}`, fs.lstatSync(child));
      else console.error(`Skipped ${JSON.stringify(child)}: names must be UTF-8 without control characters.`);
    }
  }
  const remote = await pathInside(client, target, path.basename(path.resolve(source)));
  await add(source, remote, fs.statSync(source));
  await transferAll(transfers, remote, (file, counted) =>
    client.put(file.remote, () => Readable.from(counted(fs.createReadStream(file.local)))),
  );
}

/** Returns the path of `name` in `target` if that is a directory, and otherwise `target`. */
export async function pathInside(client: BarkfsClient, target: string, name: string): Promise<string> {
  // Ignore 403 too, because the token might be write-only.
  const isDirectory =
    target.endsWith('/') || (await client.stat(target).catch(ignoring(403, 404)))?.kind === 'directory';
  return path.posix.resolve('/', target, isDirectory ? name : '');
}

/** Downloads a file or directory. A target of `-` means standard output. */
export async function download(client: BarkfsClient, source: string, target: string): Promise<void> {
  const root = await client.stat(source);
  if (target === '-') {
    if (root.kind === 'directory') throw new SetupError(`${root.path} is a directory: expected a file to print`);
    return pipeline(await client.get(source), process.stdout);
  }
  const transfers: Transfer[] = [];
  async function add({ kind, size = 0, path: remote }: RemoteEntry, local: string): Promise<void> {
    if (kind === 'file') return void transfers.push({ local, remote, size });
    fs.mkdirSync(local, { recursive: true });
    for (const entry of await client.list(remote)) await add(entry, path.join(local, path.basename(entry.path)));
  }
  const isDirectory = fs.statSync(target, { throwIfNoEntry: false })?.isDirectory() === true;
  const local = isDirectory ? path.join(target, path.basename(root.path)) : target;
  await add(root, local);
  await transferAll(transfers, local, async (file, counted) =>
    save(counted(await client.get(file.remote)), file.local),
  );
}

/** Saves a download through a temporary file, so that a failure leaves any existing file unchanged. */
async function save(bytes: AsyncIterable<Buffer>, file: string): Promise<void> {
  const isDevice = fs.statSync(file, { throwIfNoEntry: false })?.isFile() === false;
  if (isDevice) return pipeline(bytes, fs.createWriteStream(file));
  const partial = path.join(path.dirname(file), `.barkfs-${crypto.randomUUID()}`);
  try {
    await pipeline(bytes, fs.createWriteStream(partial));
    fs.renameSync(partial, file);
  } finally {
    fs.rmSync(partial, { force: true });
  }
}

async function transferAll(
  transfers: readonly Transfer[],
  target: string,
  transfer: (file: Transfer, counted: Counter) => Promise<void>,
): Promise<void> {
  const total = transfers.reduce((sum, { size }) => sum + size, 0);
  const startedAtMillis = performance.now();
  const seconds = (): number => (performance.now() - startedAtMillis) / 1_000;
  let done = 0;
  const figures = (): object => ({ done: formatBytes(done), speed: formatBytes(done / seconds()) });
  const format = `{bar} {percentage}%  {done} of ${formatBytes(total)}  {speed}/s`;
  const bar = new progress.SingleBar(
    { format, barsize: 30, clearOnComplete: true, linewrap: true },
    progress.Presets.shades_classic,
  );
  const delay = setTimeout(() => bar.start(total, done, figures()), BAR_DELAY_MILLIS);
  const counted: Counter = async function* (source) {
    for await (const part of source) {
      done += part.length;
      bar.update(done, figures());
      yield part;
    }
  };
  try {
    await mapInParallel(transfers, PARALLEL_FILES, (file) => transfer(file, counted));
  } finally {
    clearTimeout(delay);
    bar.stop();
  }
  const files = transfers.length === 1 ? '1 file' : `${transfers.length} files`;
  console.log(`Copied ${files} (${formatBytes(total)}) to ${target} in ${seconds().toFixed(1)} s.`);
}
