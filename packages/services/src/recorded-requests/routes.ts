/** Derives a route name from a recorded request. */
import { ACTION_HEADER, httpKind, operationOf } from '@barksim/wire';
import type { HttpRequest } from './exchange.ts';
import { mapSlots, type Slot } from './slots.ts';

/** Returns a name such as `PUT /articles/*` or `POST /graphql mutation addUser`. tRPC operations are in the path. */
export function routeOf(request: HttpRequest, isParameter: (slot: Slot) => boolean = () => false): string {
  const { target } = mapSlots(request, (slot) => (slot.part === 'path' && isParameter(slot) ? '*' : slot.value));
  const operation = operationOf(request.body, request.headers[ACTION_HEADER]);
  return httpKind('', `${request.method} ${target}`) + (operation === undefined ? '' : ` ${operation}`);
}
