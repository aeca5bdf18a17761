/**
 * Hashes the code that a shard has used and that `code-hash.ts` can't know about, such as linked packages and build
 * output that Git ignores. Installed packages are left out, because the lockfile stands for them.
 */
import fs from 'node:fs';
import path from 'node:path';
import { digestOf, ignoringErrors, isInCache } from '@barksim/processes/cache-directory';
import type { RealInput } from '@barksim/processes/real-inputs';
import { findUpwards, listUserModules } from '@barksim/project';
import { hashPath, listNamedPaths } from './code-hash.ts';

/** With this prefix, a file's name stands for the environment variables that it mentions. */
const VARIABLES = '$';

export class LoadedFiles {
  /** Names are relative to this, so that they are the same in every checkout. */
  readonly #root: string;

  constructor(projectDirectory: string) {
    const git = findUpwards(projectDirectory, ['.git']);
    this.#root = fs.realpathSync(git === undefined ? projectDirectory : path.dirname(git));
  }

  /** Hashes the scenario's modules, the paths on the command line, and the code among a run's `inputs`, by name. */
  hashAll(named: readonly string[], inputs: readonly RealInput[]): Record<string, string> {
    const modules = listUserModules().map((file) => this.#nameOf(file));
    const read = inputs.filter((input) => this.#isCode(input)).map(([, file]) => file);
    const others = [...listNamedPaths(named).filter(fs.existsSync), ...read].map((file) => this.#nameOf(file));
    const names = new Set([...modules, ...modules.map((name) => VARIABLES + name), ...others]);
    return Object.fromEntries(Array.from(names, (name) => [name, this.#hash(name)]));
  }

  /** Whether an earlier result of `hashAll` still holds. It may name files that this attempt hasn't needed. */
  isUnchanged(hashes: Readonly<Record<string, string>>): boolean {
    return Object.entries(hashes).every(([name, hash]) => this.#hash(name) === hash);
  }

  #isCode([kind, file]: RealInput): boolean {
    // Another seed may load any file in `visibleFiles`.
    if (kind === 'declared') return true;
    // A Linux program also reads the system's libraries, which differ between machines.
    if (kind === 'stamp') return !this.#nameOf(file).startsWith('../') && isOwnFile(file);
    return (kind === 'module' || kind === 'bytes') && isOwnFile(file);
  }

  /** The result starts with `../` if the file is outside the root, even on another drive. */
  #nameOf(file: string): string {
    const relative = path.relative(this.#root, file).replaceAll(path.sep, '/');
    return path.isAbsolute(relative) ? `../${relative}` : relative;
  }

  #pathOf(name: string): string {
    const rest = name.slice('../'.length);
    return name.startsWith('../') && path.isAbsolute(rest) ? rest : path.resolve(this.#root, name);
  }

  #hash(name: string): string {
    if (!name.startsWith(VARIABLES)) return hashPath(this.#pathOf(name));
    const file = this.#pathOf(name.slice(VARIABLES.length));
    const source = isOwnFile(file) ? ignoringErrors(() => fs.readFileSync(file, 'utf8')) : undefined;
    return digestOf(source?.match(/\b[A-Z][A-Z\d_]+\b/g)?.map((word) => process.env[word]));
  }
}

function isOwnFile(file: string): boolean {
  const isInstalled = /[/\\]node_modules[/\\]/.test(ignoringErrors(() => fs.realpathSync(file)) ?? file);
  return !isInstalled && !isInCache(file) && ignoringErrors(() => fs.statSync(file).isFile()) === true;
}
