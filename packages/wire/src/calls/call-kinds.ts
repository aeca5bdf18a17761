/** Groups calls into kinds. Calls that differ only in their ids and data are of the same kind. */

/** Matches likely ids: names with a digit or 20+ characters, except versions (`v1`) and phrases (`find-all-users`). */
const ID = /^(?!v\d$).*\d|^(?![a-z]+(?:[-_][a-z]+|[A-Z][a-z]{2,}|By|Id|In|Of|To)+$).{20}/;

/** Returns an HTTP request's kind. For example, `POST /orders/7?express=1` becomes `POST shop/orders/*`. */
export function httpKind(server: string, start: string): string {
  const [method, target = ''] = start.split(' ');
  const path = target.replace(/^\w+:\/\/[^/]*/, '').replace(/[?#].*/s, '');
  return `${method} ${server}${path.startsWith('/') ? withoutIds(path) : ''}`;
}

/** Captures the GraphQL document in a JSON body, without unescaping it. */
const DOCUMENT = /"query"\s*:\s*"((?:[^"\\]|\\.)*)/;
/** Captures an operation's type and first field, skipping any alias. */
const OPERATION = /(?:^\s*|\b(query|mutation|subscription)\b[^{(]*(?:\([^)]*\)[^{]*)?)\{\s*(?:\w+\s*:\s*)?(\w+)/;

/** Returns a body's GraphQL operation, such as `mutation addPayment`, or undefined if it isn't a GraphQL request. */
export function graphQlOperation(body: string): string | undefined {
  const document = DOCUMENT.exec(body)?.[1]?.replaceAll(/\\[nrt]/g, ' ') ?? '';
  const [, type = 'query', field] = OPERATION.exec(document) ?? [];
  return field && `${type} ${field}`;
}

/** The header in which `barksim record` stores the function name of a Next.js or SvelteKit action. */
export const ACTION_HEADER = 'x-barksim-action';

/** Returns the operation, such as `query me` or `action signIn`, that distinguishes requests to the same endpoint. */
export function operationOf(body: string, action: string | undefined): string | undefined {
  return action === undefined ? graphQlOperation(body) : `action ${action}`;
}

/** Whether a route may modify data. It can be given with or without the host: `POST shop/orders` or `POST /orders`. */
export function isWriteRoute(route: string): boolean {
  const [method = '', , operation] = route.split(' ');
  return isWrite(method, operation);
}

/** Whether a request may modify data. `operation` is the result of `operationOf`. */
export function isWrite(method: string, operation = 'mutation'): boolean {
  return !['GET', 'HEAD', 'OPTIONS'].includes(method) && /^(?:mutation|action)/.test(operation);
}

/** Strips the host and operation from a call's label: `POST shop/graphql query me` becomes `POST /graphql`. */
export function servedRouteOf(kind: string): string {
  return kind.replace(/ [^/]*(\S*).*/, ' $1');
}

/** Returns a file operation's kind, such as `rename data/*.tmp`. */
export function fileKind(syscall: string, path: string): string {
  return `${syscall} ${withoutIds(path)}`;
}

export function withoutIds(name: string): string {
  return name.replace(/[^/:.]+/g, (part) => (ID.test(part) ? '*' : part));
}
