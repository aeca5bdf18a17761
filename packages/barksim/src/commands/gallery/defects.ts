/**
 * The defects of published packages: the folders of `packages/gallery/entries`. The bundle has a copy of them, but barksim
 * does not depend on their packages. Users copy a folder into their project, and install its packages there.
 */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { describeFileError, readFailureFile } from '@barksim/fuzzer';
import { findUpwards, importUserModule, UsageError } from '@barksim/project';
import type { Failure, Scenario } from '@barksim/sim-core';
import type { Exhibit } from './exhibit.ts';

export interface Defect {
  readonly id: string;
  readonly directory: string;
  readonly package: string;
  readonly title: string;
  readonly cause: string;
  /** The difference between the control and the failing run. */
  readonly control: string;
  /** Of all packages that the entry needs. */
  readonly versions: Readonly<Record<string, string>>;
}

/** The directory for the copies of a user. */
const COPIES = 'barksim-gallery';

/** The directory of barksim's `package.json`, seen from the bundle and from this file. */
const PACKAGE = path.dirname(createRequire(import.meta.url).resolve('barksim/package.json'));

const inPackage = (relative: string): string => path.join(PACKAGE, relative);
const readJson = (...parts: string[]): any => JSON.parse(fs.readFileSync(path.join(...parts), 'utf8'));

/** Whether barksim runs in its own repository, where the packages of all entries are installed. */
export function isInRepository(): boolean {
  return fs.existsSync(inPackage('src'));
}

/** Prefers the copies in the working directory. */
export function listDefects(workingDirectory: string): Defect[] {
  const entries = inPackage(isInRepository() ? '../gallery/entries' : 'bundle/gallery');
  const ids = fs.readdirSync(entries).filter((id) => fs.existsSync(path.join(entries, id, 'entry.json')));
  return ids.sort().map((id) => {
    const copy = path.join(workingDirectory, COPIES, id);
    return {
      ...readJson(entries, id, 'entry.json'),
      id,
      directory: fs.existsSync(copy) ? copy : path.join(entries, id),
      versions: readJson(entries, id, 'package.json').devDependencies,
    };
  });
}

/** Whether the programs of the entry find their packages. The folders in the bundle are only there to be copied. */
export function isInstalled({ directory, versions }: Defect): boolean {
  if (directory.startsWith(inPackage('bundle'))) return false;
  return Object.entries(versions).every(([name, version]) => {
    const manifest = findUpwards(directory, [`node_modules/${name}/package.json`]);
    return manifest !== undefined && readJson(manifest).version === version;
  });
}

export function savedFailureOf(defect: Defect): Failure {
  return readFailureFile(path.join(defect.directory, 'failure.json'));
}

export async function exhibitOfDefect(defect: Defect): Promise<Exhibit> {
  const { published, control } = await importUserModule(path.join(defect.directory, 'entry.sim.ts'), defect.directory);
  const saved = savedFailureOf(defect);
  return { broken: published as Scenario, planted: {}, control: control as Scenario, seed: saved.seed, saved };
}

/** Returns the directory of the copy. Keeps an existing copy as it is. */
export function copyDefect({ id, directory }: Defect, workingDirectory: string): string {
  const copy = path.join(workingDirectory, COPIES, id);
  if (copy === directory) return copy;
  try {
    fs.cpSync(directory, copy, { recursive: true });
    // Otherwise, a config file in a directory above would hide the scenarios of the copy.
    fs.writeFileSync(path.join(copy, 'barksim.config.js'), "export default { scenarios: 'entry.sim.ts' };\n");
  } catch (error) {
    throw new UsageError(`cannot write ${copy}: ${describeFileError(error)}`);
  }
  return copy;
}
