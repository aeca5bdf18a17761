/** Finds the files that a scenario refers to. It can read the real disk even during a run. */
import fs from 'node:fs';
import { createRequire } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { ContractError, listCallers } from '@barksim/sim-core';
import { withoutGuards } from '@barksim/sim-core/internal';
import { ignoringErrors } from './cache-directory.ts';

const OWN_PACKAGE = withoutGuards(() => packageDirectoryOf(fileURLToPath(import.meta.url)));
const PACKAGES = path.dirname(OWN_PACKAGE);
/** In barksim's own workspace, the packages next to this one are barksim's too. */
const IS_IN_WORKSPACE = path.basename(PACKAGES) !== 'node_modules';

/** Whether a file is barksim's compiled code, which is treated as a dependency even outside `node_modules`. */
export function isBarksimBuild(file: string): boolean {
  const [, name] = /^([\w-]+)[/\\](?:dist|bundle)(?:[/\\]|$)/.exec(path.relative(PACKAGES, file)) ?? [];
  return name !== undefined && (IS_IN_WORKSPACE || name === path.basename(OWN_PACKAGE));
}

/** Returns the directory of the package that called `callee`. Relative paths in its arguments resolve against it. */
export function baseDirectoryOf(callee: Function): string {
  const [caller] = filesAmong(listCallers(callee));
  return withoutGuards(() => (caller === undefined ? undefined : findPackage(caller)) ?? process.cwd());
}

export function absolutePathOf(file: string | URL, base: string): string {
  return file instanceof URL ? fileURLToPath(file) : path.resolve(base, file);
}

/** Returns the absolute path. Throws ContractError if the file does not exist. */
export function findFile(
  what: string,
  file: string | URL,
  base: string,
  advice = 'Check the path, or build it first',
): string {
  const absolute = absolutePathOf(file, base);
  if (withoutGuards(() => fs.existsSync(absolute))) return absolute;
  throw new ContractError(`unknown ${what} ${String(file)}: ${absolute} doesn't exist. ${advice}`);
}

/** Like `findFile`, for a program's entry file. */
export function findProgramFile(file: string | URL, base: string): string {
  const advice = 'Pass the path to the entry file, such as ./server.js, and build it first if necessary';
  return findFile('program file', file, base, advice);
}

/** Resolves a package, or a file inside one, from the file `importer`. */
export function findInstalled(importer: string, name: string): string | undefined {
  const directories = createRequire(importer).resolve.paths(`${name}/`) ?? [];
  return directories.map((directory) => path.join(directory, name)).find((each) => fs.existsSync(each));
}

/** Throws ContractError unless every package can be resolved from the program or from another listed package. */
export function checkInstalled(option: string, names: readonly string[], program: string): void {
  const missing = new Set(names);
  const searchFrom = (importer: string): void => {
    for (const name of missing) {
      const found = findInstalled(importer, name);
      if (found === undefined) continue;
      missing.delete(name);
      searchFrom(path.join(fs.realpathSync(found), 'package.json'));
    }
  };
  withoutGuards(() => searchFrom(fs.realpathSync(program)));
  const [name] = missing;
  if (name !== undefined)
    throw new ContractError(
      `unknown package ${name} in ${option}: ` +
        `expected an installed dependency of ${program} or of another package in the list`,
    );
}

/** Returns the nearest directory with a `package.json`, falling back to the file's own directory. */
export function packageDirectoryOf(file: string): string {
  return findPackage(file) ?? path.dirname(file);
}

/** Like `packageDirectoryOf`, but skips a `package.json` without a name, which only marks a folder's module type. */
export function findNamedPackage(file: string): string | undefined {
  const directory = findPackage(file);
  if (directory === undefined) return undefined;
  const name = ignoringErrors(() => JSON.parse(fs.readFileSync(path.join(directory, 'package.json'), 'utf8')).name);
  return name === undefined ? findNamedPackage(directory) : directory;
}

/** Converts module names to absolute paths, dropping any that aren't files. */
export function filesAmong(modules: readonly string[]): string[] {
  return modules
    .map((name) => (name.startsWith('file:') ? fileURLToPath(name) : name))
    .filter((file) => path.isAbsolute(file));
}

/** Returns the nearest directory with a `package.json`, or undefined if there is none. */
export function findPackage(file: string): string | undefined {
  for (let directory = path.dirname(file); directory !== path.dirname(directory); directory = path.dirname(directory))
    if (fs.existsSync(path.join(directory, 'package.json'))) return directory;
  return undefined;
}
