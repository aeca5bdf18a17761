/**
 * The rules by which barksim finds the file of an import: in simulated processes, in scenario and config files, and in
 * scenarios that it packs for a browser. They are the rules of Node.js, but an import may also leave out the extension or
 * `/index`, and may name a TypeScript file by the JavaScript file that it compiles to. TypeScript files may use the
 * `paths` of their `tsconfig.json`.
 *
 * The command line loads this module by itself, so it must not import the runtime.
 */
import path from 'node:path';
import {
  ResolverFactory,
  type NapiResolveOptions,
  type ResolveResult,
  type TsconfigCompilerOptions,
} from 'oxc-resolver';
import { onProjectChange } from '../current-project.ts';

const EXTENSIONS = ['.mjs', '.cjs', '.ts', '.mts', '.cts', '.tsx'];
const RULES: NapiResolveOptions = {
  // It differs between machines, and between the ways to start barksim.
  nodePath: false,
  extensions: ['.js', ...EXTENSIONS, '.json'],
  extensionAlias: {
    '.js': ['.js', '.ts', '.tsx'],
    '.jsx': ['.jsx', '.tsx'],
    '.mjs': ['.mjs', '.mts'],
    '.cjs': ['.cjs', '.cts'],
  },
};

const OPTIONS = {
  import: { ...RULES, conditionNames: ['node', 'import'] },
  // The extensions that Node.js tries come first.
  require: { ...RULES, conditionNames: ['node', 'require'], extensions: ['.js', '.json', ...EXTENSIONS] },
  browser: { ...RULES, conditionNames: ['browser', 'import'], mainFields: ['browser', 'module', 'main'] },
};

const RESOLVERS = {
  import: new ResolverFactory(OPTIONS.import),
  require: new ResolverFactory(OPTIONS.require),
  browser: new ResolverFactory(OPTIONS.browser),
};

const WITH_TSCONFIG = {
  import: new ResolverFactory({ ...OPTIONS.import, tsconfig: 'auto' }),
  require: new ResolverFactory({ ...OPTIONS.require, tsconfig: 'auto' }),
  browser: new ResolverFactory({ ...OPTIONS.browser, tsconfig: 'auto' }),
};

/** Makes the resolvers look at the disk again. */
export function clearResolverCaches(): void {
  for (const resolver of [RESOLVERS, WITH_TSCONFIG].flatMap(Object.values)) resolver.clearCache();
}
onProjectChange(clearResolverCaches);

export function isTypeScript(file: string): boolean {
  return /\.[cm]?tsx?$/.test(file);
}

/** Returns the options of the `tsconfig.json` that applies to a file, with those that it extends. */
export function compilerOptionsOf(file: string): TsconfigCompilerOptions | undefined {
  try {
    return WITH_TSCONFIG.import.findTsconfigSync(file)?.tsconfig.compilerOptions;
  } catch (cause) {
    throw new Error(`cannot read the tsconfig.json of ${file}: ${(cause as Error).message}`);
  }
}

/** Returns the `path` of the module that the file `importer` names, or an `error`. */
export function findModule(specifier: string, importer: string, by: keyof typeof RESOLVERS): ResolveResult {
  if (isTypeScript(importer) && !specifier.startsWith('.'))
    return WITH_TSCONFIG[by].resolveFileSync(importer, specifier);
  return RESOLVERS[by].sync(path.dirname(importer), specifier);
}
