/** Finds and reads a process's modules, which are either real files or files written to its simulated disk. */
import fs from 'node:fs';
import path from 'node:path/posix';
import { unescape } from 'node:querystring';
import { fileURLToPath } from 'node:url';
import { toHostPackage } from '../addons/host-binaries.ts';
import { builtinName } from '../confinement/modules.ts';
import { projectMap } from '../current-project.ts';
import { findChange, hasChanges, hasLinks } from '../files/volume.ts';
import { outsideOfGuests } from '../guest/current-guest.ts';
import type { Guest } from '../guest/guest.ts';
import { namesTsx, namesTypeScriptLoader } from '../guest/node-options.ts';
import { memoize } from '../memoize.ts';
import { toProjectPath } from '../paths/build-overlay.ts';
import { nodeModulePaths, toHostPath, toSimulatedPath } from '../paths/paths.ts';
import { isInSameProject } from '../paths/project-boundary.ts';
import { noteInput } from '../paths/real-inputs.ts';
import type { ModuleFormat } from './compile-module.ts';
import { hasAddedExtension, isTypeScript } from './find-module.ts';
import { formatOf, needsLoader, packageTypeOf } from './module-format.ts';
import { askNode, askNodeInFolders, FOUND, resolveExports } from './node-resolver.ts';
import { resolveInFolders, resolveModule, type ResolvedBy } from './resolve-module.ts';

const PATH = /^(?:\.\.?(?:\/|$)|\/)/;
const PACKAGE_NAME = /^(?:@[^/]+\/)?[^/]*/;
const ENDINGS = ['', '.js', '.json', '.ts', '/index.js', '/index.json', '/index.ts'];

/** A trailing `.` or `..` always means a directory, even if a sibling file has the same name plus an extension. */
const DIRECTORY_END = /(?:^|\/)\.\.?$/;

/** Node's errors about packages, by code. Its own messages contain real paths, so they can't be passed on. */
const PACKAGE_ERRORS: Readonly<Record<string, readonly [type: ErrorConstructor, reason: string]>> = {
  ERR_PACKAGE_PATH_NOT_EXPORTED: [Error, `the subpath is not defined by "exports" in the package's package.json`],
  ERR_PACKAGE_IMPORT_NOT_DEFINED: [TypeError, 'it is not defined by "imports" in the nearest package.json'],
  ERR_INVALID_PACKAGE_TARGET: [Error, 'its target in "exports" or "imports" is invalid'],
  ERR_INVALID_PACKAGE_CONFIG: [Error, "the package's package.json is invalid"],
  ERR_UNSUPPORTED_DIR_IMPORT: [Error, 'it is a directory'],
  ERR_INVALID_MODULE_SPECIFIER: [TypeError, 'it is not a valid module specifier'],
};

/** Reads a module from the real disk, at most once per thread. */
export const readRealModule = memoize(
  (real: string) => withoutByteOrderMark(outsideOfGuests(() => fs.readFileSync(real, 'utf8'))),
  projectMap(),
);

/** The module files of one process. Paths are simulated paths unless noted otherwise. */
export class ModuleFiles {
  omitsMetadata = false;
  readonly #guest: Guest;
  /** Real files that `resolve` has returned. They can be resolved again, even if they're outside the project. */
  readonly #found = new Set<string>();
  /**
   * Files that barksim compiles even without a loader: TypeScript entry files, substitutes, TypeScript files
   * that were found under another name, and everything that they import.
   */
  readonly #compiled = new Set<string>();
  #namesLoader = false;
  #hasTypeScriptLoader: boolean;
  #nodePath: readonly string[];

  constructor(guest: Guest) {
    this.#guest = guest;
    this.#hasTypeScriptLoader = isTypeScript(guest.options.file);
    this.#nodePath = splitNodePath(guest.options.env['NODE_PATH']);
  }

  /** Takes over the job of the TypeScript loader that these Node.js options name, if any. */
  useLoaderIn(words: readonly string[]): void {
    this.omitsMetadata = namesTsx(words);
    this.#namesLoader = namesTypeScriptLoader(words);
    this.#hasTypeScriptLoader ||= this.#namesLoader;
  }

  /** Reloads `NODE_PATH`. Changing the variable has no effect until the program requests a reload. */
  rereadNodePath(): void {
    this.#nodePath = splitNodePath(this.#guest.process.env['NODE_PATH']);
  }

  formatOf(file: string, source: string): ModuleFormat {
    return this.isTranspiled(file, source) ? 'commonjs' : formatOf(this.#guest.project.toHost(file), source);
  }

  /** Whether a loader such as tsx would convert this JavaScript file's `import` and `export` to CommonJS. */
  isTranspiled(file: string, source: string): boolean {
    if (!this.#namesLoader || !file.endsWith('.js') || file.includes('/node_modules/')) return false;
    const real = this.#guest.project.toHost(file);
    if (outsideOfGuests(() => packageTypeOf(path.dirname(real))) === 'module') return false;
    return formatOf(real, source) === 'module' && !source.includes('import.meta');
  }

  /** Throws SyntaxError if Node.js would only strip a TypeScript file's types, and then fail to run it as CommonJS. */
  checkModuleSyntax(file: string, source: string): void {
    if (this.#hasTypeScriptLoader || !isTypeScript(file) || this.#compiled.has(file)) return;
    // A different source means that the program has compiled the file itself.
    if (!needsLoader(this.#guest.project.toHost(file), source) || source !== this.read(file)) return;
    throw new SyntaxError(
      `Cannot use import or export outside a module: ${file} is CommonJS, and Node.js only strips its types. ` +
        'If the program runs under a loader such as tsx, name it in nodeOptions',
    );
  }

  findMain(): string {
    const { file, child } = this.#guest.options;
    if (child === undefined) return this.#note(this.#search(file, file, 'import') ?? file);
    const { path: entry, source } = child.entry;
    const main = source === undefined ? this.resolve(entry, entry, 'require') : entry;
    if (source !== undefined) this.#found.add(entry);
    if (isTypeScript(main)) this.#compiled.add(main);
    return main;
  }

  /** Returns the file that the scenario substitutes for a module. The substitute itself can import the original. */
  findSubstitute(specifier: string, importer: string): string | undefined {
    const real = this.#guest.options.substituteFiles?.get(builtinName(specifier) ?? specifier);
    const file = real === undefined ? undefined : this.#note(real);
    if (file !== undefined) this.#compiled.add(file);
    return file === importer ? undefined : file;
  }

  /**
   * Resolves a specifier to a file. Throws a Node-style error if there is no such module. `folders` replaces the
   * `node_modules` folders above the importer.
   */
  resolve(specifier: string, importer: string, by: ResolvedBy, folders?: readonly string[]): string {
    const file = this.#resolve(specifier, importer, by, folders);
    if (this.#hasTypeScriptLoader) return file;
    if (this.#compiled.has(importer) || (isTypeScript(file) && !isTypeScript(specifier))) this.#compiled.add(file);
    return file;
  }

  #resolve(specifier: string, importer: string, by: ResolvedBy, folders?: readonly string[]): string {
    const request = toRequest(specifier, by);
    if (folders !== undefined && !/^[./#]/.test(request)) return this.#resolveInFolders(request, importer, folders);
    const file = this.#find(toHostPackage(request.replace(DIRECTORY_END, '$&/')), importer, by);
    if (file !== undefined) return this.#checkExactName(request, importer, file, by);
    // An entry file has no importer, so it is resolved relative to itself.
    const origin = specifier === importer ? '' : ` imported from ${importer}`;
    throw this.#explainMissing(`Cannot find module '${specifier}'${origin}`, request, importer, by);
  }

  /** Resolves a package request for a module whose `paths` the program has changed. */
  #resolveInFolders(specifier: string, importer: string, folders: readonly string[]): string {
    const file = this.#findInFolders(toHostPackage(specifier), importer, [...folders, ...this.#nodePath]);
    if (file !== undefined) return file;
    throw toNodeError(cannotFind(specifier, importer), 'require');
  }

  /** Searches folders for a package request, as `require` does. Throws if a package rejects the request. */
  #findInFolders(request: string, importer: string, folders: readonly string[]): string | undefined {
    const { project, process } = this.#guest;
    const absolute = folders.map((folder) => path.resolve(process.cwd(), folder));
    const onSimulatedDisk = absolute.map((folder) => this.#findWrittenIn(folder, request, importer, 'require'));
    const first = onSimulatedDisk.findIndex(Boolean);
    const realFolders = (first < 0 ? absolute : absolute.slice(0, first)).flatMap((each) => this.#toRealFolders(each));
    const origin = project.toSearchPath(project.toHost(importer));
    const real = this.#admit(resolveInFolders(request, origin, realFolders), importer);
    const outcome = (): string | undefined => askNodeInFolders(request, origin, realFolders);
    if (real !== undefined && findChange(this.#guest, real) !== 'removed') {
      const isChecked = hasAddedExtension(real) && !this.#hasTypeScriptLoader && !isTypeScript(importer);
      if (!isChecked || outcome() === FOUND) return real;
    }
    const code = outcome() ?? '';
    if (code in PACKAGE_ERRORS) throw toNodeError(cannotFind(request, importer), 'require', code);
    return orThrow(onSimulatedDisk[first]);
  }

  /** Returns the real folders to search for a folder in `module.paths`, or none if it's outside the project. */
  #toRealFolders(folder: string): string[] {
    const { project, options } = this.#guest;
    const directory = outsideOfGuests(() => fs.realpathSync(options.packageDirectory));
    // The process can't see the folders above its package, so the root folder stands for all of them.
    if (folder === '/node_modules')
      return nodeModulePaths(path.dirname(toSimulatedPath(directory))).map((each) =>
        project.toSearchPath(toHostPath(each)),
      );
    const fileIn = (real: string): string => toHostPath(`${toSimulatedPath(toProjectPath(real))}/index.js`);
    const real = project.toHost(folder);
    return outsideOfGuests(() => isInSameProject(fileIn(real), fileIn(directory))) ? [project.toSearchPath(real)] : [];
  }

  /** Returns the error that Node.js would throw. The message says if the module is only missing in the simulation. */
  #explainMissing(message: string, request: string, importer: string, by: ResolvedBy): Error {
    const { project } = this.#guest;
    if (path.isAbsolute(request))
      return project.covers(path.dirname(request))
        ? toNodeError(message, by)
        : toNodeError(`${message}: a simulated process cannot see real files outside its project`, by);
    const outcome = askNode(request, project.toSearchPath(project.toHost(importer)), by);
    return outcome === FOUND
      ? toNodeError(`${message}: Node.js can find it, so this is a defect in barksim and not in your program`, by)
      : toNodeError(message, by, outcome);
  }

  /**
   * Node.js needs the full file name in an import, and only tries a few extensions for `require`. TypeScript loaders
   * try them all, even in JavaScript files. Returns the file that Node.js would load, or throws.
   */
  #checkExactName(request: string, importer: string, found: string, by: ResolvedBy): string {
    if (by === 'require' && !hasAddedExtension(found)) return found;
    // An entry file is its own importer.
    const isChecked =
      /^\.\.?\//.test(request) || (by === 'require' && path.isAbsolute(request) && request !== importer);
    if (!isChecked || this.#hasTypeScriptLoader || isTypeScript(importer)) return found;
    if (path.basename(request) === path.basename(found)) return found;
    // A symbolic link can have a different name from its target.
    const target = targetOf(request, importer);
    const status = fs.statSync(target, { throwIfNoEntry: false });
    if (status?.isFile() === true) return found;
    const inFolder = by === 'require' && status !== undefined ? this.#find(`${request}/`, importer, by) : undefined;
    if (inFolder !== undefined && (!hasAddedExtension(inFolder) || fs.existsSync(`${target}/package.json`)))
      return inFolder;
    const error = new Error(
      `Cannot find module '${request}' imported from ${importer}: expected the full file name of ${found}`,
    );
    const importCode = status === undefined ? 'ERR_MODULE_NOT_FOUND' : 'ERR_UNSUPPORTED_DIR_IMPORT';
    throw Object.assign(error, { code: by === 'require' ? 'MODULE_NOT_FOUND' : importCode });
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
        ? this.#findBehindLink(targetOf(request, importer), importer, by)
        : (this.#findWrittenPackage(request, importer, by) ?? this.#findInNodePath(request, importer, by));
    return findChange(this.#guest, file) === 'removed' ? undefined : file;
  }

  /** Follows the symbolic links that were created on the simulated disk. */
  #findBehindLink(target: string, importer: string, by: ResolvedBy): string | undefined {
    if (!hasLinks(this.#guest)) return undefined;
    const name = ENDINGS.map((ending) => target + ending).find((file) => fs.existsSync(file));
    const linked = name === undefined ? undefined : fs.realpathSync(name);
    return linked === name ? undefined : this.#find(linked!, importer, by);
  }

  /** Searches `NODE_PATH`. As in Node.js, this only applies to CommonJS, which TypeScript usually compiles to. */
  #findInNodePath(request: string, importer: string, by: ResolvedBy): string | undefined {
    if (this.#nodePath.length === 0 || request.startsWith('#')) return undefined;
    if (by === 'import' && !isTypeScript(importer)) return undefined;
    const { project } = this.#guest;
    // An installed package that rejects the request ends the search.
    const code = askNode(request, project.toSearchPath(project.toHost(importer)), by) ?? '';
    return code in PACKAGE_ERRORS ? undefined : this.#findInFolders(request, importer, this.#nodePath);
  }

  /** Finds a file, or a directory's `main` file, on the simulated disk. */
  #findWritten(target: string): string | undefined {
    const manifest = `${target}/package.json`;
    const { main = '.' } = this.#isWritten(manifest) ? (JSON.parse(this.read(manifest)) as { main?: string }) : {};
    const name = path.resolve(target, main);
    return ENDINGS.map((ending) => name + ending).find((file) => this.#isWritten(file));
  }

  #findWrittenPackage(request: string, importer: string, by: ResolvedBy): string | undefined {
    if (!hasChanges(this.#guest)) return undefined;
    const folders = nodeModulePaths(path.dirname(importer));
    return orThrow(folders.map((folder) => this.#findWrittenIn(folder, request, importer, by)).find(Boolean));
  }

  /** Finds a package request in one folder of the simulated disk. Returns an error if the package rejects it. */
  #findWrittenIn(folder: string, request: string, importer: string, by: ResolvedBy): string | Error | undefined {
    const find = (target: string): string | undefined =>
      this.#findWritten(target) ?? this.#findBehindLink(target, importer, by);
    const [name] = PACKAGE_NAME.exec(request)!;
    const manifest = find(path.join(folder, name, 'package.json'));
    let exports: unknown = null;
    try {
      if (manifest !== undefined) ({ exports = null } = JSON.parse(this.read(manifest)) as { exports?: unknown });
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      return toNodeError(cannotFind(request, importer), by, 'ERR_INVALID_PACKAGE_CONFIG');
    }
    if (exports === null) return find(path.resolve(folder, request));
    const { file, code } = resolveExports(manifest!, exports, `.${request.slice(name.length)}`, by);
    const isFile = file !== undefined && fs.statSync(file, { throwIfNoEntry: false })?.isFile() === true;
    return (
      (isFile ? this.#find(file, importer, by) : undefined) ?? toNodeError(cannotFind(request, importer), by, code)
    );
  }

  #findReal(request: string, importer: string, by: ResolvedBy): string | undefined {
    // Windows would take this for a separator.
    if (request.includes('\\')) return undefined;
    const { project, options } = this.#guest;
    // An importer on the simulated disk, such as `/tmp/a.js`, has no real directory to resolve from.
    const isReal = this.#found.has(importer) || project.isWritable(importer) || project.has(path.dirname(importer));
    // Only a link can lead from there to the project's packages.
    const isCutOff = !isReal && !PATH.test(request) && !hasLinks(this.#guest) && fs.existsSync(path.dirname(importer));
    if (isCutOff) return undefined;
    // A build's entry file can be outside its package.
    const main = options.build === undefined ? options.file : `${options.packageDirectory}/package.json`;
    // A package outside the project might be given the path of a project file.
    const startsAtImporter = isReal && !project.isWritable(request);
    const normalized = path.isAbsolute(request) ? path.normalize(request) : request;
    const origin = this.#found.has(importer) ? project.toHost(importer) : project.toImporter(importer);
    const real = startsAtImporter
      ? this.#search(project.toHost(normalized), origin, by)
      : this.#search(project.toHost(targetOf(request, importer)), main, by);
    return this.#admit(real, importer);
  }

  /** Returns the simulated path of a real module, or undefined if the importer can't see it. */
  #admit(real: string | undefined, importer: string): string | undefined {
    const { project } = this.#guest;
    if (real === undefined || !project.isSpelledRight(project.toInside(real))) return undefined;
    return project.mayImport(project.toInside(real), importer) ? this.#note(real) : undefined;
  }

  /** Resolves a request on the real disk. The arguments and the result are real paths. */
  #search(request: string, importer: string, by: ResolvedBy): string | undefined {
    const { project } = this.#guest;
    return resolveModule(project.toSearchPath(request), project.toSearchPath(importer), by);
  }

  #note(real: string): string {
    const file = this.#guest.project.toInside(real);
    if (!this.#found.has(file)) this.#guest.project.showPackageOf(file);
    this.#found.add(file);
    return file;
  }

  #isWritten(file: string): boolean {
    return findChange(this.#guest, file) === 'written';
  }
}

/** Returns the error for a missing module. `code` is the outcome of Node's own resolver. */
function toNodeError(message: string, by: ResolvedBy, code = ''): Error {
  const [type, reason] = PACKAGE_ERRORS[code] ?? [];
  if (type !== undefined) return Object.assign(new type(`${message}: ${reason}`), { code });
  return Object.assign(new Error(message), { code: by === 'import' ? 'ERR_MODULE_NOT_FOUND' : 'MODULE_NOT_FOUND' });
}

function cannotFind(request: string, importer: string): string {
  return `Cannot find module '${request}' imported from ${importer}`;
}

function orThrow(result: string | Error | undefined): string | undefined {
  if (typeof result === 'object') throw result;
  return result;
}

function splitNodePath(value = ''): string[] {
  return value.split(':').filter(Boolean);
}

/** Converts a file URL to a path. A relative import is a URL too, so it can have percent escapes. */
function toRequest(specifier: string, by: ResolvedBy): string {
  if (specifier.startsWith('file:')) return fileURLToPath(specifier, { windows: false });
  return by === 'import' && /^\.(?!.*%2f)/i.test(specifier) ? unescape(specifier) : specifier;
}

/** Makes a relative request absolute. */
function targetOf(request: string, importer: string): string {
  return PATH.test(request) ? path.resolve(path.dirname(importer), request) : request;
}

function withoutByteOrderMark(text: string): string {
  return text.startsWith('\uFEFF') ? text.slice(1) : text;
}
