/** An image is the content of a data directory at the start of each run. */
import fs from 'node:fs';
import v8 from 'node:v8';
import zlib from 'node:zlib';
import { digestOf } from '@barksim/processes';
import type { Installation } from './installation.ts';
import { nameOfSupervisor } from './native.ts';
import { giveToServer, removeTree } from './server-directory.ts';

/** An in-memory directory tree, which maps each name to a file's contents or a subdirectory. */
export type Image = ReadonlyMap<string, Uint8Array | Image>;

/** Reads a directory into an image, skipping sockets. */
export function captureImage(directory: string): Image {
  const kept = fs.readdirSync(directory, { withFileTypes: true }).filter((entry) => !entry.isSocket());
  const entries = kept.map((entry): [string, Uint8Array | Image] => {
    const file = `${directory}/${entry.name}`;
    return [entry.name, entry.isDirectory() ? captureImage(file) : fs.readFileSync(file)];
  });
  return new Map(entries);
}

const FILE_MODE = fs.constants.S_IFREG | 0o600;

/**
 * Resets a directory to the contents of `image`, without following any symlinks the server left behind. Each file gets
 * a unique, fixed modification time, so that the next call can skip files that haven't changed.
 */
export function restoreImage(directory: string, image: Image, files = { count: 0 }): void {
  if (fs.lstatSync(directory, { throwIfNoEntry: false })?.isDirectory() !== true) {
    removeTree(directory);
    fs.mkdirSync(directory, { recursive: true });
    giveToServer(directory);
  }
  fs.chmodSync(directory, 0o700);
  for (const name of fs.readdirSync(directory)) if (!image.has(name)) removeTree(`${directory}/${name}`);
  for (const [name, content] of image) {
    if (ArrayBuffer.isView(content)) restoreFile(`${directory}/${name}`, content, (files.count += 1));
    else restoreImage(`${directory}/${name}`, content, files);
  }
}

function restoreFile(file: string, content: Uint8Array, number: number): void {
  const status = fs.lstatSync(file, { throwIfNoEntry: false });
  if (status?.mtimeMs === number * 1_000 && status.mode === FILE_MODE) return;
  // Remove the file first, because ext4 immediately flushes a file that is truncated and rewritten.
  if (status !== undefined) removeTree(file);
  fs.writeFileSync(file, content, { mode: 0o600, flag: 'wx' });
  giveToServer(file);
  fs.utimesSync(file, number, number);
}

/** The version of the cached image format. It includes V8's, because older versions can't read newer data. */
const IMAGE_FORMAT = `2 ${v8.serialize(0)[1]}`;

/** Returns an image's cache file name, which changes with the server binary, `inputs` and barksim's native code. */
export function nameOfImage(prefix: string, { identity }: Installation, inputs: readonly unknown[] = []): string {
  return `${prefix}-${digestOf(IMAGE_FORMAT, nameOfSupervisor(), identity, inputs)}.image`;
}

export function packImage(image: Image): Buffer {
  return zlib.gzipSync(v8.serialize(image), { level: 1 });
}

export function unpackImage(packed: Buffer): Image {
  // The gzip trailer holds the unpacked size. A slightly larger buffer saves zlib from concatenating chunks.
  const chunkSize = packed.readUInt32LE(packed.length - 4) + zlib.constants.Z_MIN_CHUNK;
  return v8.deserialize(zlib.gunzipSync(packed, { chunkSize })) as Image;
}
