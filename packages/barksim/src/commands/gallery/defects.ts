/**
 * Loads the gallery's third-party package defects, one per folder in `packages/gallery/entries`. The bundle includes
 * these folders but not their dependencies, so users copy a folder into their project and install its packages there.
 */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { readFailureFile } from '@barksim/fuzzer';
import { findUpwards, importUserModule } from '@barksim/project';
import type { Failure, Scenario } from '@barksim/sim-core';
import { accessOrRefuse } from '../../output/out-directory.ts';
import type { Exhibit } from './exhibit.ts';

export interface Defect {
  readonly id: string;
  readonly directory: string;
  readonly package: string;
  readonly title: string;
  readonly cause: string;
  /** Describes how the passing control scenario differs from the failing one. */
  readonly control: string;
  /** The version of each npm package needed to reproduce the bug. */
  readonly versions: Readonly<Record<string, string>>;
}

/** The directory that `--copy` writes to. */
const COPIES = 'barksim-gallery';

/** The directory containing barksim's `package.json`. Resolves correctly from both the bundle and the source. */
const PACKAGE = path.dirname(createRequire(import.meta.url).resolve('barksim/package.json'));

const inPackage = (relative: string): string => path.join(PACKAGE, relative);
const readJson = (...parts: string[]): any => JSON.parse(fs.readFileSync(path.join(...parts), 'utf8'));

/** Whether barksim is running in its own repository, where every entry's packages are installed. */
export function isInRepository(): boolean {
  return fs.existsSync(inPackage('src'));
}

/** Lists all defects, using the copy in the working directory where there is one. */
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

/**
 * Whether the npm packages needed to reproduce the bug are installed. Always false for a folder in barksim's bundle,
 * which the user must first copy with `barksim gallery --copy`.
 */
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

/** Copies a defect's folder unless a copy already exists, and returns the copy's path. */
export function copyDefect({ id, directory }: Defect, workingDirectory: string): string {
  const copy = path.join(workingDirectory, COPIES, id);
  if (copy === directory) return copy;
  accessOrRefuse(`cannot write ${copy}`, () => {
    fs.cpSync(directory, copy, { recursive: true });
    // Without this, a config file in a parent directory would hide the copied scenarios.
    fs.writeFileSync(path.join(copy, 'barksim.config.js'), "export default { scenarios: 'entry.sim.ts' };\n");
  });
  return copy;
}
