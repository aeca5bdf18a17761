/** Names the kinds of calls. Calls that differ only in their ids and data have the same kind. */

/** Numbers, and names with a digit or of great length. Not versions such as `v1`, or words such as `recalculate-inventory`. */
const ID = /^(?!v\d$).*\d|^(?![a-z]+(?:[-_][a-z]+|[A-Z][a-z]{2,})+$).{20}/;

/** Returns such as `POST shop/orders/*` for `POST /orders/7?express=1`. */
export function httpKind(server: string, start: string): string {
  const [method, target = ''] = start.split(' ');
  const path = target.replace(/^\w+:\/\/[^/]*/, '').replace(/[?#].*/s, '');
  return `${method} ${server}${path.startsWith('/') ? withoutIds(path) : ''}`;
}

/** Returns such as `rename data/*.tmp`. */
export function fileKind(syscall: string, path: string): string {
  return `${syscall} ${withoutIds(path)}`;
}

export function withoutIds(name: string): string {
  return name.replace(/[^/:.]+/g, (part) => (ID.test(part) ? '*' : part));
}
