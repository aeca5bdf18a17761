/**
 * Reads the variables of Node's internal loader, which lead to its internal modules and bindings.
 *
 * Node.js has no API for this. We assume that `process._linkedBinding` is a closure inside that loader, and read its
 * variables with the inspector, which doesn't open a port or enable the debugger. `process.binding` would work too, but
 * both barksim and `--pending-deprecation` can replace it with a wrapper.
 */
import { Session } from 'node:inspector';
import process from 'node:process';
import { memoize } from '../memoize.ts';
import { required } from './private-parts.ts';

/** The inspector can't return live objects, so it briefly stores its result in this property of `process`. */
const RESULT = 'barksimScopes';

function readScopes(): readonly { readonly object: Record<string, unknown> }[] {
  const session = new Session();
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

/** Returns one of the loader's variables. The first call must not come from a simulated process. */
export const findInLoader = memoize((name: 'requireBuiltin' | 'internalBinding' | 'primordials'): any => {
  loaderScopes ??= readScopes();
  return required(name, loaderScopes.find(({ object }) => name in object)?.object[name]);
});
