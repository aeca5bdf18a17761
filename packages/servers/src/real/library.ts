/** Finds or compiles lockstep, the library that a real server preloads. Its source is in `native/`. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { digestOf } from '@barksim/services/internal';
import { ScenarioError } from '@barksim/sim-core';
import { cached } from './cache.ts';
import { installCommand } from './installation.ts';
import { withServerDirectory } from './server-directory.ts';

const SOURCES = [
  'lockstep.h',
  'scheduler.c',
  'interpose.c',
  'disk-space.c',
  'migration.c',
  'migration-filter.c',
  'recording.c',
];

let library: Buffer | undefined;

/** Returns the library. Throws ScenarioError if it is not shipped for this system and cannot be compiled. */
function findLibrary(): Buffer {
  if (library !== undefined) return library;
  const directory = findSources();
  const name = nameOfLibrary(directory);
  const shipped = path.join(directory, name);
  library =
    fs.existsSync(shipped) && canLoad(shipped) ? fs.readFileSync(shipped) : cached(name, () => build(directory));
  return library;
}

function build(sources: string): Buffer {
  return withServerDirectory((directory) => {
    const file = path.join(directory, 'lockstep.so');
    compile(sources, file);
    return fs.readFileSync(file);
  });
}

/** Copies the library into the directory of a server, whose user may be unable to read the original. */
export function copyLibrary(file: string): void {
  fs.writeFileSync(file, findLibrary());
  fs.chmodSync(file, 0o755);
}

/** Compiles the library beside its sources, where `findLibrary` looks first. Throws ScenarioError if that fails. */
export function shipLibrary(directory: string): void {
  compile(directory, path.join(directory, nameOfLibrary(directory)));
}

function findSources(): string {
  return fileURLToPath(new URL('../../native/', import.meta.url));
}

/** Returns a name that changes with the sources. */
export function nameOfLibrary(directory = findSources()): string {
  const digest = digestOf(SOURCES.map((name) => fs.readFileSync(path.join(directory, name), 'utf8')));
  return `lockstep-${process.arch}-${digest}.so`;
}

/** A shipped library needs a libc like the one that it was built with. */
function canLoad(file: string): boolean {
  const env = { LD_PRELOAD: `./${path.basename(file)}`, LOCKSTEP_MODE: 'probe' };
  return spawnSync('/bin/sh', ['-c', ':'], { cwd: path.dirname(file), env, encoding: 'utf8' }).stdout === 'lockstep\n';
}

function compile(directory: string, file: string): void {
  const compiler = process.env['CC'] || 'cc';
  const units = SOURCES.filter((name) => name.endsWith('.c'));
  const args = ['-O2', '-shared', '-fPIC', '-o', file, ...units, '-ldl'];
  const { error, status, stderr } = spawnSync(compiler, args, { cwd: directory, encoding: 'utf8' });
  if (status === 0) return;
  const problem =
    error === undefined ? `${compiler} has failed:\n${stderr.trim()}\n` : `${compiler} is not installed. `;
  const command = installCommand({ apt: 'gcc libc6-dev', dnf: 'gcc', conda: 'gcc' });
  throw new ScenarioError(
    `real servers need a small C library, which barksim compiles once, but ${problem}Install a compiler: ${command}`,
    undefined,
  );
}
