/** An image is the content of a data directory at the start of each run. */
import fs from 'node:fs';
import v8 from 'node:v8';
import zlib from 'node:zlib';
import { digestOf } from '@barksim/services/internal';
import type { Installation } from './installation.ts';
import { nameOfSupervisor } from './native.ts';
import { giveToServer } from './server-directory.ts';

/** Files and directories by name. */
export type Image = ReadonlyMap<string, Uint8Array | Image>;

export function captureImage(directory: string): Image {
  const entries = fs.readdirSync(directory, { withFileTypes: true }).map((entry): [string, Uint8Array | Image] => {
    const file = `${directory}/${entry.name}`;
    return [entry.name, entry.isDirectory() ? captureImage(file) : fs.readFileSync(file)];
  });
  return new Map(entries);
}

/** Makes the directory equal to the image. Restored files get the modification time 0, so only changed ones are written. */
export function restoreImage(directory: string, image: Image): void {
  if (fs.mkdirSync(directory, { recursive: true, mode: 0o700 }) !== undefined) giveToServer(directory);
  for (const name of fs.readdirSync(directory))
    if (!image.has(name)) fs.rmSync(`${directory}/${name}`, { recursive: true });
  for (const [name, content] of image) {
    const file = `${directory}/${name}`;
    if (!ArrayBuffer.isView(content)) restoreImage(file, content);
    else if (fs.statSync(file, { throwIfNoEntry: false })?.mtimeMs !== 0) restoreFile(file, content);
  }
}

function restoreFile(file: string, content: Uint8Array): void {
  // ext4 writes a file to the disk at once if it is truncated and written again.
  fs.rmSync(file, { force: true });
  fs.writeFileSync(file, content, { mode: 0o600 });
  giveToServer(file);
  fs.utimesSync(file, 0, 0);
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
  return v8.deserialize(zlib.gunzipSync(packed, { chunkSize: 1 << 20 })) as Image;
}
