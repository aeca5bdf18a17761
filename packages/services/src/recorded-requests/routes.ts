/** Names the route of a request, and tells whether it writes. */
import { graphQlOperation, httpKind } from '@barksim/wire';
import type { HttpRequest } from './exchange.ts';
import { mapSlots, type Slot } from './slots.ts';

/** Returns such as `PUT /articles/*` or `POST /graphql mutation addUser`. The path of tRPC has the operation. */
export function routeOf(request: HttpRequest, isParameter: (slot: Slot) => boolean = () => false): string {
  const { target } = mapSlots(request, (slot) => (slot.part === 'path' && isParameter(slot) ? '*' : slot.value));
  const operation = graphQlOperation(request.body);
  return httpKind('', `${request.method} ${target}`) + (operation === undefined ? '' : ` ${operation}`);
}

/** The route may have a host, as the kind of a call does. */
export function isWriteRoute(route: string): boolean {
  const [method = '', , operation] = route.split(' ');
  return isWrite(method, operation);
}

/** `operation` is that of GraphQL, such as `query me`. */
export function isWrite(method: string, operation = 'mutation'): boolean {
  return !['GET', 'HEAD', 'OPTIONS'].includes(method) && operation.startsWith('mutation');
}

/** Returns the route of a call as its server knows it: without the host and the operation. */
export function servedRouteOf(kind: string): string {
  return kind.replace(/ [^/]*(\S*).*/, ' $1');
}
