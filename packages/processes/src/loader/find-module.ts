/**
 * The rules by which barksim finds the file of an import: in simulated processes, in scenario and config files, and in
 * scenarios that it packs for a browser. They are the rules of Node.js, but an import may also leave out the extension or
 * `/index`, and may name a TypeScript file by the JavaScript file that it compiles to.
 *
 * The command line loads this module by itself, so it imports nothing else of this package.
 */
import path from 'node:path';
import { ResolverFactory, type NapiResolveOptions, type ResolveResult } from 'oxc-resolver';

const EXTENSIONS = ['.mjs', '.cjs', '.ts', '.mts', '.cts', '.tsx'];
const RULES: NapiResolveOptions = {
  moduleType: true,
  extensions: ['.js', ...EXTENSIONS, '.json'],
  extensionAlias: {
    '.js': ['.js', '.ts', '.tsx'],
    '.jsx': ['.jsx', '.tsx'],
    '.mjs': ['.mjs', '.mts'],
    '.cjs': ['.cjs', '.cts'],
  },
};

const RESOLVERS = {
  import: new ResolverFactory({ ...RULES, conditionNames: ['node', 'import'] }),
  // The extensions that Node.js tries come first.
  require: new ResolverFactory({
    ...RULES,
    conditionNames: ['node', 'require'],
    extensions: ['.js', '.json', ...EXTENSIONS],
  }),
  browser: new ResolverFactory({
    ...RULES,
    conditionNames: ['browser', 'import'],
    mainFields: ['browser', 'module', 'main'],
  }),
};

/** Returns the `path` of the module that the file `importer` names, or an `error`. */
export function findModule(specifier: string, importer: string, by: keyof typeof RESOLVERS): ResolveResult {
  return RESOLVERS[by].sync(path.dirname(importer), specifier);
}
