/** A project with the scenarios from `tiny.sim.mjs`. Its failure files go to `barksim-failures`. */
import fs from 'node:fs';
import path from 'node:path';
import { workingDirectory, writeProject } from '../../../../testing/test-kit.ts';
import { barksim, parsed } from './run-barksim.ts';

/** Arguments that make every seed violate the `counts ticks` check. */
export const FAILING = ['ticks', '--bug', 'skips'];

export function writeTinyProject(): void {
  writeProject({ 'tiny.sim.mjs': fs.readFileSync(new URL('tiny.sim.mjs', import.meta.url), 'utf8') });
}

export function readProjectFile(file: string): string {
  return fs.readFileSync(path.join(workingDirectory(), file), 'utf8');
}

/** Runs a seed that fails, and returns the path of its failure file. */
export async function saveFailure(args: readonly string[] = FAILING): Promise<string> {
  return parsed(await barksim(['run', ...args, '--json'])).file;
}
