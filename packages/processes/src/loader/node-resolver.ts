/** Asks Node's own resolver about a module that barksim can't find. Paths are real unless noted otherwise. */
import Module, { createRequire, registerHooks } from 'node:module';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { copyInternalModule } from '../bindings/internal-modules.ts';
import { projectMap } from '../current-project.ts';
import { onRealMachine } from '../guest/current-guest.ts';
import { memoize } from '../memoize.ts';
import { conditionsOf, findModule } from './find-module.ts';
import type { ResolvedBy } from './resolve-module.ts';

/** The outcome if Node.js finds the module. Any other outcome is an error code. */
export const FOUND = 'found';

/** Returns Node's outcome for a request, or undefined if it doesn't explain why the module is missing. */
export function askNode(request: string, importer: string, by: ResolvedBy): string | undefined {
  return OUTCOMES[by](importer)(request);
}

/** Returns Node's outcome for a `require` call in a module whose `paths` are `folders`. */
export function askNodeInFolders(request: string, importer: string, folders: readonly string[]): string | undefined {
  const { _findPath, _resolveFilename } = Module as any;
  return onRealMachine(() => {
    // The importer's own package comes first. Neither call searches the machine's global folders.
    const own = outcomeOf(() => _resolveFilename(request, { filename: importer }, false, { paths: [] }));
    if (own !== 'MODULE_NOT_FOUND') return own;
    let file: string | false = false;
    const outcome = outcomeOf(() => (file = _findPath(request, folders)));
    return outcome === FOUND && !file ? own : outcome;
  });
}

/** A copy of Node's resolver that doesn't emit warnings on the real process. */
let quietResolver: any;

/** Maps a subpath through `exports` to a file or an error code. `manifest` isn't read, so it can be simulated. */
export function resolveExports(
  manifest: string,
  exports: unknown,
  subpath: string,
  by: ResolvedBy,
): { file?: string; code?: string | undefined } {
  return onRealMachine(() => {
    quietResolver ??= copyInternalModule('internal/modules/esm/resolve', { process: { noDeprecation: true } });
    const url = pathToFileURL(manifest, { windows: false });
    try {
      const target = quietResolver.packageExportsResolve(url, subpath, { exports }, null, new Set(conditionsOf(by)));
      return { file: fileURLToPath(target, { windows: false }) };
    } catch (error) {
      return { code: (error as NodeJS.ErrnoException).code };
    }
  });
}

/** The outcomes are cached, because a program looks for its optional dependencies at every boot. */
const OUTCOMES = { import: cacheOutcomes('import'), require: cacheOutcomes('require') };

function cacheOutcomes(by: ResolvedBy): (importer: string) => (request: string) => string | undefined {
  return memoize(
    (importer: string) => memoize((request: string) => onRealMachine(() => compareWithNode(request, importer, by))),
    projectMap(),
  );
}

function compareWithNode(request: string, importer: string, by: ResolvedBy): string | undefined {
  if (findModule(request, importer, by).path !== undefined) return undefined;
  const outcomeFrom = (file: string): string | undefined =>
    by === 'import' ? tryImport(request, file) : outcomeOf(() => createRequire(file).resolve(request));
  const outcome = outcomeFrom(importer);
  if (by === 'import' && outcome !== FOUND) return outcome;
  // A module that is also visible from the root folder belongs to the machine, for example through NODE_PATH.
  // An import ignores that variable.
  const isGlobal = outcomeFrom(path.resolve('/index.js')) === outcome && tryImport(request, importer) !== outcome;
  return isGlobal ? undefined : outcome;
}

/** Resolves an import inside a hook, because `import.meta.resolve` only accepts a parent behind a flag. */
function tryImport(request: string, importer: string): string | undefined {
  const trigger = 'barksim:ask-node';
  let outcome: string | undefined;
  const hooks = registerHooks({
    resolve(specifier, context, nextResolve) {
      // The hook stays registered if V8 terminates the run, so it must leave other imports alone.
      if (specifier !== trigger) return nextResolve(specifier, context);
      outcome = outcomeOf(() => nextResolve(request, { ...context, parentURL: pathToFileURL(importer).href }));
      return { url: trigger, shortCircuit: true };
    },
  });
  import.meta.resolve(trigger);
  hooks.deregister();
  return outcome;
}

function outcomeOf(resolve: () => unknown): string | undefined {
  try {
    resolve();
    return FOUND;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code;
  }
}
