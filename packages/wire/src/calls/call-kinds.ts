/** Names the kinds of calls. Calls that differ only in their ids and data have the same kind. */

/** Numbers, and names with a digit or of great length. Not versions such as `v1`, or words such as `recalculate-inventory`. */
const ID = /^(?!v\d$).*\d|^(?![a-z]+(?:[-_][a-z]+|[A-Z][a-z]{2,}|By|Id|In|Of|To)+$).{20}/;

/** Returns such as `POST shop/orders/*` for `POST /orders/7?express=1`. */
export function httpKind(server: string, start: string): string {
  const [method, target = ''] = start.split(' ');
  const path = target.replace(/^\w+:\/\/[^/]*/, '').replace(/[?#].*/s, '');
  return `${method} ${server}${path.startsWith('/') ? withoutIds(path) : ''}`;
}

/** The text of a GraphQL document in a JSON body, with its escapes. */
const DOCUMENT = /"query"\s*:\s*"((?:[^"\\]|\\.)*)/;
/** The type of an operation, and its first field, after an optional alias. */
const OPERATION = /(?:^\s*|\b(query|mutation|subscription)\b[^{(]*(?:\([^)]*\)[^{]*)?)\{\s*(?:\w+\s*:\s*)?(\w+)/;

/** Returns such as `mutation addPayment`, or undefined if the start of a body has no request of GraphQL. */
export function graphQlOperation(body: string): string | undefined {
  const document = DOCUMENT.exec(body)?.[1]?.replaceAll(/\\[nrt]/g, ' ') ?? '';
  const [, type = 'query', field] = OPERATION.exec(document) ?? [];
  return field && `${type} ${field}`;
}

/** `barksim record` adds this header to an action of Next.js or SvelteKit. It has the name of the function. */
export const ACTION_HEADER = 'x-barksim-action';

/** Returns what tells a request from others with its method and path, such as `query me` or `action signIn`. */
export function operationOf(body: string, action: string | undefined): string | undefined {
  return action === undefined ? graphQlOperation(body) : `action ${action}`;
}

/** The route may have a host, as the kind of a call does. */
export function isWriteRoute(route: string): boolean {
  const [method = '', , operation] = route.split(' ');
  return isWrite(method, operation);
}

/** `operation` is the result of `operationOf`. */
export function isWrite(method: string, operation = 'mutation'): boolean {
  return !['GET', 'HEAD', 'OPTIONS'].includes(method) && /^(?:mutation|action)/.test(operation);
}

/** Returns the route of a call as its server knows it: without the host and the operation. */
export function servedRouteOf(kind: string): string {
  return kind.replace(/ [^/]*(\S*).*/, ' $1');
}

/** Returns such as `rename data/*.tmp`. */
export function fileKind(syscall: string, path: string): string {
  return `${syscall} ${withoutIds(path)}`;
}

export function withoutIds(name: string): string {
  return name.replace(/[^/:.]+/g, (part) => (ID.test(part) ? '*' : part));
}
