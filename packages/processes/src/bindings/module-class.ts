/**
 * `node:module` and `require` for one process. Tracers, bundlers and test tools patch private members such as `_load`,
 * so every `require` calls them in the same order and with the same arguments as Node.js does.
 */
import RealModule, { builtinModules, isBuiltin, SourceMap } from 'node:module';
import path from 'node:path/posix';
import { checkType, codedError, invalidValue } from '../errors/argument-errors.ts';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { nodeModulePaths, textOf } from '../paths/paths.ts';

export type Require = (specifier: string) => any;

export interface CommonJsModule {
  id: string;
  path: string;
  exports: any;
  filename: string | null;
  loaded: boolean;
  children: CommonJsModule[];
  paths?: string[];
  parent: CommonJsModule | null | undefined;
}

/** The loader operations that the simulated `Module` class is built on. */
export interface ModuleSystem {
  readonly process: { argv: readonly string[]; cwd(): string; mainModule?: CommonJsModule };
  /**
   * Returns a file path, or the specifier itself for a built-in module. `folders` replaces the `node_modules` folders
   * above the importer.
   */
  resolve(specifier: string, importer: string, folders?: readonly string[]): string;
  isBuiltin(specifier: string): boolean;
  getBuiltin(specifier: string): unknown;
  read(file: string): string;
  register(specifier: string, parentUrl: string, data: unknown): void;
  registerHooks(hooks: object): object;
  loadAddon(file: string): unknown;
  rereadNodePath(): void;
  evaluate(module: CommonJsModule, source: string, file: string, require: Require): unknown;
}

export interface CommonJs {
  /** The exports of `node:module`. */
  readonly Module: object;
  load(specifier: string, parent: CommonJsModule | null | undefined, isMain: boolean): unknown;
  createRequire(file: string | URL): Require;
  findCached(file: string): CommonJsModule | undefined;
  /** Whether `require.extensions` has a handler for the file's extension. */
  handlesExtension(file: string): boolean;
}

const RELATIVE = /^\.\.?(?:\/|$)/;
const WRAPPER = ['(function (exports, require, module, __filename, __dirname) { ', '\n});'];

export function createCommonJs(system: ModuleSystem): CommonJs {
  // This can't be a class, because programs call it on their own objects.
  const Module: any = function Module(this: CommonJsModule, id = '', parent?: CommonJsModule | null) {
    Object.assign(this, { id, path: path.dirname(id), exports: {}, filename: null, loaded: false, children: [] });
    Object.defineProperty(this, 'parent', { value: parent, writable: true, configurable: true });
    parent?.children?.push(this);
  };

  function load(request: string, parent: CommonJsModule | null | undefined, isMain = false): unknown {
    const file: string = Module._resolveFilename(request, parent, isMain);
    const cached: CommonJsModule | undefined = Module._cache[file];
    if (cached !== undefined) {
      if (parent?.children?.includes(cached) === false) parent.children.push(cached);
      return cached.exports;
    }
    if (system.isBuiltin(file)) return system.getBuiltin(file);
    const module = new Module(file, parent);
    if (isMain) system.process.mainModule = Object.assign(module, { id: '.' });
    Module._cache[file] = module;
    try {
      module.load(file);
    } catch (error) {
      Reflect.deleteProperty(Module._cache, file);
      if (parent?.children !== undefined) parent.children = parent.children.filter((child) => child !== module);
      throw error;
    }
    return module.exports;
  }

  function resolveFilename(
    request: string,
    parent?: CommonJsModule | null,
    _isMain?: boolean,
    options?: { readonly paths?: readonly string[] },
  ): string {
    const importerIn = (directory: string): string => path.resolve(system.process.cwd(), directory, 'noop.js');
    const own = parent?.filename || importerIn('.');
    const paths = request.startsWith('#') ? undefined : options?.paths;
    // Without any folder to search, Node.js still finds absolute paths and the importer's own package.
    if (paths?.length === 0 && RELATIVE.test(request))
      throw codedError('MODULE_NOT_FOUND', `Cannot find module '${request}'`);
    const importers = paths?.length ? paths.map(importerIn) : [own];
    const ignoresFolders = Boolean(paths?.length) || /^[./]/.test(request) || system.isBuiltin(request);
    const folders = ignoresFolders ? undefined : (paths ?? findChangedPaths(parent, own));
    let firstError: unknown;
    for (const importer of importers) {
      // The loader already tries the first three extensions. Any others were registered by the program.
      for (const extension of ['', ...Object.keys(Module._extensions).slice(3)]) {
        try {
          return system.resolve(request + extension, importer, folders);
        } catch (error) {
          if (extension === '' && (error as NodeJS.ErrnoException).code !== 'MODULE_NOT_FOUND') throw error;
          firstError ??= error;
        }
      }
    }
    throw firstError;
  }

  function requireOf(module: any): Require {
    const resolve = (request: string, options?: object): string => {
      const file: string = Module._resolveFilename(request, module, false, options);
      if (file.startsWith('node:') && !isBuiltin(file))
        throw codedError('MODULE_NOT_FOUND', `Cannot find module '${file}'`);
      return file;
    };
    return Object.assign((specifier: string) => module.require(specifier), {
      resolve: Object.assign(resolve, { paths: (request: string) => Module._resolveLookupPaths(request, module) }),
      main: system.process.mainModule,
      extensions: Module._extensions,
      cache: Module._cache,
    });
  }

  function createRequire(name: string | URL): Require {
    const text = String(name).startsWith('file:') ? textOf(new URL(name)) : name;
    if (typeof text !== 'string' || !path.isAbsolute(text))
      throw invalidValue('filename', name, 'must be a file URL object, file URL string, or absolute path string');
    const filename = text.endsWith('/') ? `${text}noop.js` : text;
    return requireOf(Object.assign(new Module(filename), { filename, paths: nodeModulePaths(path.dirname(filename)) }));
  }

  Object.assign(Module.prototype, {
    require(this: CommonJsModule, specifier: unknown): unknown {
      checkType('id', specifier, 'string');
      if (specifier === '') throw invalidValue('id', specifier, 'must be a non-empty string');
      return Module._load(specifier, this, false);
    },
    load(this: CommonJsModule, file: string): void {
      this.filename = file;
      this.paths = Module._nodeModulePaths(path.dirname(file));
      Module._extensions[longestExtension(file, Module._extensions)](this, file);
      this.loaded = true;
    },
    _compile(this: CommonJsModule, source: string, file = ''): unknown {
      return system.evaluate(this, source, file, requireOf(this));
    },
  });

  Object.assign(Module, {
    Module,
    builtinModules,
    isBuiltin,
    SourceMap,
    createRequire,
    register(specifier: string | URL, second?: any, third?: { readonly data?: unknown }): void {
      const isUrl = typeof second === 'string' || second instanceof URL;
      const { parentURL = 'data:', data } = isUrl ? { ...third, parentURL: second } : (second ?? {});
      system.register(String(specifier), String(parentURL), data);
    },
    registerHooks: (hooks: object) => system.registerHooks(hooks),
    stripTypeScriptTypes: (...args: Parameters<typeof RealModule.stripTypeScriptTypes>) =>
      outsideOfGuests(() => RealModule.stripTypeScriptTypes(...args)),
    runMain: () => Module._load(system.process.argv[1], null, true),
    globalPaths: [],
    wrapper: [...WRAPPER],
    wrap: (source: string) => WRAPPER.join(source),
    // Imports of builtin modules always read the current value.
    syncBuiltinESMExports() {},
    // barksim applies source maps itself when it writes reports.
    findSourceMap: () => undefined,
    getSourceMapsSupport: () => ({ enabled: false, nodeModules: false, generatedCode: false }),
    setSourceMapsSupport() {},
    // Report the compile cache as disabled, which programs have to handle anyway.
    constants: { compileCacheStatus: { FAILED: 0, ENABLED: 1, ALREADY_ENABLED: 2, DISABLED: 3 } },
    enableCompileCache: () => ({ status: 3 }),
    getCompileCacheDir: () => undefined,
    flushCompileCache() {},
    _initPaths: () => system.rereadNodePath(),
    _cache: Object.create(null),
    _pathCache: Object.create(null),
    _extensions: Object.assign(Object.create(null), {
      '.js': (module: any, file: string) => void module._compile(system.read(file), file),
      '.json': (module: CommonJsModule, file: string) => void (module.exports = parseJson(system.read(file), file)),
      '.node': (module: CommonJsModule, file: string) => void (module.exports = system.loadAddon(file)),
    }),
    _load: load,
    _resolveFilename: resolveFilename,
    _nodeModulePaths: nodeModulePaths,
    _resolveLookupPaths(request: string, parent?: CommonJsModule): string[] | null {
      if (isBuiltin(request)) return null;
      return RELATIVE.test(request) ? [path.dirname(parent?.filename ?? '.')] : (parent?.paths ?? []);
    },
    _findPath(request: string, directories: readonly string[] | null): string | false {
      const paths = path.isAbsolute(request) ? ['/'] : (directories ?? []);
      for (const directory of paths) {
        try {
          return system.resolve(path.resolve(directory, request), path.resolve(directory, 'noop.js'));
        } catch {
          // Try the next directory.
        }
      }
      return false;
    },
  });

  return {
    Module,
    load: (...args) => Module._load(...args),
    createRequire,
    findCached: (file) => Module._cache[file],
    handlesExtension: (file) => path.extname(file) in Module._extensions,
  };
}

function parseJson(text: string, file: string): unknown {
  try {
    return JSON.parse(text);
  } catch (error) {
    throw new SyntaxError(`${file}: ${(error as Error).message}`);
  }
}

/** Returns `module.paths`, or undefined if it lists exactly the `node_modules` folders above `file`. */
function findChangedPaths(module: CommonJsModule | null | undefined, file: string): readonly string[] | undefined {
  const paths = module?.paths ?? [];
  const usual = nodeModulePaths(path.dirname(file));
  return paths.length === usual.length && paths.every((folder, i) => folder === usual[i]) ? undefined : paths;
}

function longestExtension(file: string, handlers: object): string {
  const name = path.basename(file);
  for (let at = name.indexOf('.', 1); at >= 0; at = name.indexOf('.', at + 1))
    if (name.slice(at) in handlers) return name.slice(at);
  return '.js';
}
