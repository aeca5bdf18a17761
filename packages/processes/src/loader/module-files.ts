/** Finds and reads the modules of one life of a process: real files, and those that it has written to its disk. */
import fs from 'node:fs';
import path from 'node:path/posix';
import { fileURLToPath } from 'node:url';
import { toHostPackage } from '../addons/host-binaries.ts';
import { builtinName } from '../confinement/modules.ts';
import { projectMap } from '../current-project.ts';
import { findChange, hasChanges } from '../files/volume.ts';
import { outsideOfGuests } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { namesTsx, namesTypeScriptLoader, splitNodeOptions } from '../guest/node-options.ts';
import { noteInput } from '../paths/real-inputs.ts';
import type { ModuleFormat } from './compile-module.ts';
import { isTypeScript } from './find-module.ts';
import { formatOf, packageTypeOf } from './module-format.ts';
import { resolveModule, type ResolvedBy } from './resolve-module.ts';

const PATH = /^(?:\.\.?(?:\/|$)|\/)/;
const ENDINGS = ['', '.js', '.json', '.ts', '/index.js', '/index.json', '/index.ts'];

/** `..` names a directory, even if a file beside it has its name and an extension. */
const DIRECTORY_END = /(?:^|\/)\.\.?$/;

/** The contents of real files, by real path. */
const sources = projectMap<string, string>();

/** A thread reads each file once. */
export function readRealModule(real: string): string {
  let source = sources.get(real);
  if (source === undefined)
    sources.set(real, (source = withoutByteOrderMark(outsideOfGuests(() => fs.readFileSync(real, 'utf8')))));
  return source;
}

/** All paths are those inside the simulation. */
export class ModuleFiles {
  /** Whether decorators get no types, whatever `tsconfig.json` says. */
  readonly omitsMetadata: boolean;
  readonly #guest: Guest;
  /** Real files that `resolve` has returned. Their paths may be resolved again, also if they are outside of the project. */
  readonly #found = new Set<string>();
  readonly #namesLoader: boolean;
  readonly #hasTypeScriptLoader: boolean;
  #nodePath: string | undefined;

  constructor(guest: Guest) {
    this.#guest = guest;
    const { file, nodeOptions = [], env } = guest.options;
    const words = [...nodeOptions, ...splitNodeOptions(env['NODE_OPTIONS'])];
    this.omitsMetadata = namesTsx(words);
    this.#namesLoader = namesTypeScriptLoader(words);
    this.#hasTypeScriptLoader = isTypeScript(file) || this.#namesLoader;
    this.#nodePath = env['NODE_PATH'];
  }

  /** A change of the variable has no effect until the program asks for it. */
  rereadNodePath(): void {
    this.#nodePath = this.#guest.process.env['NODE_PATH'];
  }

  formatOf(file: string, source: string): ModuleFormat {
    return this.isTranspiled(file, source) ? 'commonjs' : formatOf(this.#guest.project.toHost(file), source);
  }

  /** Whether a loader such as tsx turns the `import` and `export` of a JavaScript file into CommonJS. */
  isTranspiled(file: string, source: string): boolean {
    if (!this.#namesLoader || !file.endsWith('.js') || file.includes('/node_modules/')) return false;
    const real = this.#guest.project.toHost(file);
    if (outsideOfGuests(() => packageTypeOf(path.dirname(real))) === 'module') return false;
    return formatOf(real, source) === 'module' && !source.includes('import.meta');
  }

  /** Returns the program file. */
  findMain(): string {
    const { file, child } = this.#guest.options;
    if (child === undefined) return this.#note(this.#search(file, file, 'import') ?? file);
    const { path: entry, source } = child.entry;
    if (source === undefined) return this.resolve(entry, entry, 'require');
    this.#found.add(entry);
    return entry;
  }

  /** Returns the file that the scenario gives in place of a module. The substitute itself gets the original. */
  findSubstitute(specifier: string, importer: string): string | undefined {
    const real = this.#guest.options.substituteFiles?.get(builtinName(specifier) ?? specifier);
    const file = real === undefined ? undefined : this.#note(real);
    return file === importer ? undefined : file;
  }

  /** Throws an error like Node.js if there is no such module. */
  resolve(specifier: string, importer: string, by: ResolvedBy): string {
    const request = specifier.startsWith('file:') ? fileURLToPath(specifier, { windows: false }) : specifier;
    const file = this.#find(toHostPackage(request.replace(DIRECTORY_END, '$&/')), importer, by);
    if (file !== undefined && by === 'import') this.#checkExactName(request, importer, file);
    if (file !== undefined) return file;
    const isOutside = path.isAbsolute(request) && !this.#guest.project.covers(path.dirname(request));
    const reason = isOutside ? ': a simulated process sees no real files outside of its project' : '';
    const error = new Error(`Cannot find module '${specifier}' imported from ${importer}${reason}`);
    throw Object.assign(error, { code: by === 'import' ? 'ERR_MODULE_NOT_FOUND' : 'MODULE_NOT_FOUND' });
  }

  /** Node.js does not complete the path of an import. Loaders of TypeScript do, also in JavaScript files. */
  #checkExactName(request: string, importer: string, found: string): void {
    if (!/^\.\.?\//.test(request) || this.#hasTypeScriptLoader || isTypeScript(importer)) return;
    if (path.basename(request) === path.basename(found)) return;
    // A symbolic link may have another name.
    const status = fs.statSync(path.resolve(path.dirname(importer), request), { throwIfNoEntry: false });
    if (status?.isFile() === true) return;
    const error = new Error(
      `Cannot find module '${request}' imported from ${importer}: expected the whole name of ${found}`,
    );
    throw Object.assign(error, { code: status === undefined ? 'ERR_MODULE_NOT_FOUND' : 'ERR_UNSUPPORTED_DIR_IMPORT' });
  }

  read(file: string): string {
    const entry = this.#guest.options.child?.entry;
    if (file === entry?.path && entry.source !== undefined) return entry.source;
    if (this.#isWritten(file)) return withoutByteOrderMark(fs.readFileSync(file, 'utf8'));
    const real = this.#guest.project.toHost(file);
    noteInput('module', real);
    return readRealModule(real);
  }

  #find(request: string, importer: string, by: ResolvedBy): string | undefined {
    const isPath = PATH.test(request);
    const written = isPath && hasChanges(this.#guest) ? this.#findWritten(targetOf(request, importer)) : undefined;
    if (written !== undefined) return written;
    const file = this.#found.has(request) ? request : this.#findReal(request, importer, by);
    if (file === undefined)
      return isPath
        ? undefined
        : (this.#findWrittenPackage(request, importer) ?? this.#findInNodePath(request, importer, by));
    return findChange(this.#guest, file) === 'removed' ? undefined : file;
  }

  /** Like Node.js, uses the variable `NODE_PATH` only in CommonJS. TypeScript usually compiles to that. */
  #findInNodePath(request: string, importer: string, by: ResolvedBy): string | undefined {
    if (by === 'import' && !isTypeScript(importer)) return undefined;
    const { workingDirectory } = this.#guest;
    const folders = (this.#nodePath ?? '').split(':').filter(Boolean);
    return folders
      .map((folder) => this.#find(path.resolve(workingDirectory, folder, request), importer, by))
      .find(Boolean);
  }

  /** Packages on the simulated disk have a `main`, but no `exports`. */
  #findWritten(target: string): string | undefined {
    const manifest = `${target}/package.json`;
    const { main = '.' } = this.#isWritten(manifest) ? (JSON.parse(this.read(manifest)) as { main?: string }) : {};
    const name = path.resolve(target, main);
    return ENDINGS.map((ending) => name + ending).find((file) => this.#isWritten(file));
  }

  #findWrittenPackage(request: string, importer: string): string | undefined {
    const directory = path.dirname(importer);
    const file = this.#findWritten(path.resolve('/', directory, 'node_modules', request));
    return file ?? (directory === path.dirname(directory) ? undefined : this.#findWrittenPackage(request, directory));
  }

  #findReal(request: string, importer: string, by: ResolvedBy): string | undefined {
    const { project, options } = this.#guest;
    // An importer on the simulated disk, such as `/tmp/a.js`, has no real neighbors.
    const isReal = this.#found.has(importer) || project.isWritable(importer) || project.has(path.dirname(importer));
    // The program file of a build may be outside of its package.
    const main = options.build === undefined ? options.file : `${options.packageDirectory}/package.json`;
    // A package outside of the project may get the path of a file in it.
    const real =
      isReal && !project.isWritable(request)
        ? this.#search(
            project.toHost(path.isAbsolute(request) ? path.normalize(request) : request),
            project.toHost(importer),
            by,
          )
        : this.#search(project.toHost(targetOf(request, importer)), main, by);
    if (real === undefined) return undefined;
    return project.mayImport(project.toInside(real), importer) ? this.#note(real) : undefined;
  }

  /** Takes and returns real paths. */
  #search(request: string, importer: string, by: ResolvedBy): string | undefined {
    const { project } = this.#guest;
    return resolveModule(project.toSearchPath(request), project.toSearchPath(importer), by);
  }

  #note(real: string): string {
    const file = this.#guest.project.toInside(real);
    this.#found.add(file);
    return file;
  }

  #isWritten(file: string): boolean {
    return findChange(this.#guest, file) === 'written';
  }
}

/** Makes a relative request absolute. */
function targetOf(request: string, importer: string): string {
  return PATH.test(request) ? path.resolve(path.dirname(importer), request) : request;
}

function withoutByteOrderMark(text: string): string {
  return text.startsWith('\uFEFF') ? text.slice(1) : text;
}
