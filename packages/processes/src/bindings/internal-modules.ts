/**
 * Gives access to Node's internal modules, and creates copies of them with their dependencies replaced.
 *
 * Node.js has no API for this. We assume that `process._linkedBinding` is a closure inside Node's internal loader, and
 * read its variables with the inspector, which doesn't open a port or enable the debugger. `process.binding` would work
 * too, but both barksim and `--pending-deprecation` can replace it with a wrapper.
 */
import process from 'node:process';
import vm from 'node:vm';
import { realModule } from '../confinement/modules.ts';
import { outsideOfGuests } from '../guest/current-guest.ts';
import { memoize } from '../memoize.ts';
import { binding, required } from '../node-internals/private-parts.ts';

/** The inspector can't return live objects, so it briefly stores its result in this property of `process`. */
const RESULT = 'barksimScopes';

function readScopes(): readonly { readonly object: Record<string, unknown> }[] {
  const session = new (realModule('inspector').Session)();
  const post = (method: string, parameters: object): any => {
    let reply: unknown;
    // The callback runs synchronously.
    session.post(method, parameters, (_error: unknown, result: unknown) => (reply = result));
    return required(`the inspector's ${method}`, reply);
  };
  session.connect();
  try {
    const { objectId } = post('Runtime.evaluate', { expression: 'process._linkedBinding' }).result;
    const { internalProperties } = post('Runtime.getProperties', { objectId, ownProperties: true });
    const scopes = internalProperties.find(({ name }: { name: string }) => name === '[[Scopes]]');
    const functionDeclaration = `function () { process.${RESULT} = this; }`;
    post('Runtime.callFunctionOn', { objectId: required('[[Scopes]]', scopes).value.objectId, functionDeclaration });
    return Array.from(Reflect.get(process, RESULT));
  } finally {
    Reflect.deleteProperty(process, RESULT);
    session.disconnect();
  }
}

let loaderScopes: ReturnType<typeof readScopes> | undefined;

const findInLoader = memoize((name: 'requireBuiltin' | 'internalBinding' | 'primordials'): any => {
  loaderScopes ??= outsideOfGuests(readScopes);
  return required(name, loaderScopes.find(({ object }) => name in object)?.object[name]);
});

/** Returns one of Node's internal modules, such as `internal/timers`. */
export function internalModule(id: string): any {
  return outsideOfGuests(() => findInLoader('requireBuiltin')(id));
}

export function internalBinding(name: string): any {
  return findInLoader('internalBinding')(name);
}

/** The dependencies to inject into a copied module. Modules and bindings are keyed by name. */
interface Replacements {
  /** Default: the real `process`, which is only safe if the module doesn't read its environment or change it. */
  readonly process?: object;
  readonly modules?: Readonly<Record<string, unknown>>;
  readonly bindings?: Readonly<Record<string, unknown>>;
}

const PARAMETERS = ['exports', 'require', 'module', 'process', 'internalBinding', 'primordials'];
const compile = memoize((id: string) =>
  outsideOfGuests(() => vm.compileFunction(binding('natives', id)[id], PARAMETERS, { filename: `node:${id}` })),
);

/** Evaluates a fresh copy of one of Node's modules, and returns its exports. */
export function copyInternalModule(id: string, replacements: Replacements = {}): any {
  const { modules = {}, bindings = {}, process: ownProcess = process } = replacements;
  const module = { exports: {} };
  const require = (name: string): unknown => modules[name] ?? internalModule(name);
  const getBinding = (name: string): unknown => bindings[name] ?? internalBinding(name);
  compile(id)(module.exports, require, module, ownProcess, getBinding, findInLoader('primordials'));
  return module.exports;
}
