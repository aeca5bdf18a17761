/** An image is the content of a data directory at the start of each run. */
import fs from 'node:fs';
import v8 from 'node:v8';
import zlib from 'node:zlib';
import { digestOf } from '@barksim/processes';
import type { Installation } from './installation.ts';
import { nameOfSupervisor } from './native.ts';
import { giveToServer, removeTree } from './server-directory.ts';

/** Files and directories by name. */
export type Image = ReadonlyMap<string, Uint8Array | Image>;

/** Leaves out sockets, which have no content. */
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
 * Makes the directory equal to the image, and follows no link that a server has left. Each file gets its number as its
 * modification time, so only those that were changed or replaced are written again.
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
  // ext4 writes a file to the disk at once if it is truncated and written again.
  if (status !== undefined) removeTree(file);
  fs.writeFileSync(file, content, { mode: 0o600, flag: 'wx' });
  giveToServer(file);
  fs.utimesSync(file, number, number);
}

/** Newer versions of V8 write what older ones cannot read. */
const IMAGE_FORMAT = `2 ${v8.serialize(0)[1]}`;

/** Returns the name of an image in the cache. The supervisor counts too: an image is built and self-tested under it. */
export function nameOfImage(prefix: string, { identity }: Installation, inputs: readonly unknown[] = []): string {
  return `${prefix}-${digestOf(IMAGE_FORMAT, nameOfSupervisor(), identity, inputs)}.image`;
}

export function packImage(image: Image): Buffer {
  return zlib.gzipSync(v8.serialize(image), { level: 1 });
}

export function unpackImage(packed: Buffer): Image {
  // gzip ends with the unpacked size. With room to spare, zlib fills one buffer, and has no chunks to join.
  const chunkSize = packed.readUInt32LE(packed.length - 4) + zlib.constants.Z_MIN_CHUNK;
  return v8.deserialize(zlib.gunzipSync(packed, { chunkSize })) as Image;
}
