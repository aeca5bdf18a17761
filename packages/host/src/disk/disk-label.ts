/** Manages `label.json`, which records the node that a data directory belongs to and the format of its data. */
import fs from 'node:fs';
import path from 'node:path';
import type { Cluster } from '../cluster-file.ts';
import { SetupError } from '../setup-error.ts';
import { lockDirectory } from './directory-lock.ts';
import { makeDirectory, replaceFile, syncPathNow } from './system-calls.ts';

/** Increment this whenever the on-disk format changes incompatibly. */
const FORMAT_VERSION = 1;
const LABEL_FILE = 'label.json';

/** The node that a disk belongs to. */
interface DiskOwner {
  readonly cluster: Pick<Cluster, 'id'>;
  readonly name: string;
  readonly directory: string;
  /** Settings that the stored data depends on. */
  readonly layout?: Readonly<Record<string, string | number>>;
}

/**
 * Locks a node's directory, and labels it if it is new. Returns a function that unlocks it. If the existing label
 * doesn't match, throws SetupError without changing anything.
 */
export async function claimDisk(owner: DiskOwner): Promise<() => void> {
  const { directory } = owner;
  checkLabel(owner);
  makeDirectory(directory);
  const unlock = await lockDirectory(directory);
  try {
    // Another process may have labeled the directory and exited since the first check.
    if (!checkLabel(owner)) replaceFile(path.join(directory, LABEL_FILE), `${JSON.stringify(labelOf(owner))}\n`);
    // An earlier process may have been killed in `replaceFile`, before it synced its rename.
    else syncPathNow(directory);
    return unlock;
  } catch (error) {
    unlock();
    throw error;
  }
}

function labelOf({ cluster, name, layout }: DiskOwner): Record<string, unknown> {
  return { format: FORMAT_VERSION, cluster: cluster.id ?? null, node: name, layout: layout ?? {} };
}

/** Returns true if `label.json` matches `owner`, or false if the disk is blank. Otherwise, throws SetupError. */
function checkLabel(owner: DiskOwner): boolean {
  const { cluster, name, directory, layout = {} } = owner;
  const refuse = (reason: string): never => {
    throw new SetupError(`cannot use the disk ${directory}: ${reason}. Nothing was changed`);
  };
  const file = path.join(directory, LABEL_FILE);
  const otherDisk = `Give ${name} its own disk, or an empty one`;
  if (!fs.existsSync(file)) {
    const hasData = ['journal', 'files'].some((part) => fs.existsSync(path.join(directory, part)));
    return hasData && refuse(`it contains data but no ${LABEL_FILE}. ${otherDisk}`);
  }
  const label = readLabel(file) ?? refuse(`its ${LABEL_FILE} is unreadable. ${otherDisk}`);
  const expectSame = (what: string, found: unknown, expected: unknown, remedy: string): void => {
    if (found === expected) return;
    refuse(`it was formatted with ${what} ${JSON.stringify(found)}: expected ${JSON.stringify(expected)}. ${remedy}`);
  };
  expectSame('the format version', label.format, FORMAT_VERSION, 'Run the release that wrote it');
  expectSame('the cluster id', label.cluster, cluster.id ?? null, 'Use the cluster file that matches this disk');
  expectSame('the node name', label.node, name, otherDisk);
  for (const key of Object.keys({ ...label.layout, ...layout }))
    expectSame(key, label.layout?.[key], layout[key], 'This option cannot be changed, so restore its old value');
  return true;
}

function readLabel(file: string): any {
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}
