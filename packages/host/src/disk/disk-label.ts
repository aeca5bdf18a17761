/** The label of a disk: the file `label.json`, which says whose data the directory has, and in which format. */
import fs from 'node:fs';
import path from 'node:path';
import type { Cluster } from '../cluster-file.ts';
import { SetupError } from '../setup-error.ts';
import { lockDirectory } from './directory-lock.ts';
import { makeDirectory, replaceFile } from './system-calls.ts';

/** Grows when the journal or the files change incompatibly. */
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
 * Locks the directory of a node, and labels it if it has no data. Returns a function that unlocks it. Throws SetupError,
 * and changes nothing, if the label does not fit.
 */
export async function claimDisk(owner: DiskOwner): Promise<() => void> {
  const { directory } = owner;
  checkLabel(owner);
  makeDirectory(directory);
  const unlock = await lockDirectory(directory);
  try {
    // Another process may have come and gone since the first check.
    if (!checkLabel(owner)) replaceFile(path.join(directory, LABEL_FILE), `${JSON.stringify(labelOf(owner))}\n`);
    return unlock;
  } catch (error) {
    unlock();
    throw error;
  }
}

function labelOf({ cluster, name, layout }: DiskOwner): Record<string, unknown> {
  return { format: FORMAT_VERSION, cluster: cluster.id ?? null, node: name, layout: layout ?? {} };
}

/** Returns false if the disk has neither a label nor data. */
function checkLabel(owner: DiskOwner): boolean {
  const { cluster, name, directory, layout = {} } = owner;
  const refuse = (reason: string): never => {
    throw new SetupError(`cannot use the disk ${directory}: ${reason}. Nothing was changed`);
  };
  const file = path.join(directory, LABEL_FILE);
  const otherDisk = `Give ${name} its own disk, or an empty one`;
  if (!fs.existsSync(file)) {
    const hasData = ['journal', 'files'].some((part) => fs.existsSync(path.join(directory, part)));
    return hasData && refuse(`it has data, but no ${LABEL_FILE}. ${otherDisk}`);
  }
  const label = readLabel(file) ?? refuse(`its ${LABEL_FILE} is unreadable. ${otherDisk}`);
  const expectSame = (what: string, found: unknown, expected: unknown, remedy: string): void => {
    if (found === expected) return;
    refuse(`it was formatted with ${what} ${JSON.stringify(found)}: expected ${JSON.stringify(expected)}. ${remedy}`);
  };
  expectSame('the format version', label.format, FORMAT_VERSION, 'Run the release that wrote it');
  expectSame('the cluster id', label.cluster, cluster.id ?? null, 'Use the disk and the cluster file of one cluster');
  expectSame('the node name', label.node, name, otherDisk);
  for (const key of Object.keys({ ...label.layout, ...layout }))
    expectSame(key, label.layout?.[key], layout[key], 'This option cannot change: set it back');
  return true;
}

function readLabel(file: string): any {
  try {
    return JSON.parse(fs.readFileSync(file, 'utf8'));
  } catch {
    return undefined;
  }
}
