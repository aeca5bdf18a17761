/** Cleans up recorded browser traffic to a full-stack framework. */
import type { ServerActions } from '@barksim/servers/internal';
import { ACTION_HEADER } from '@barksim/wire';
import type { Exchange } from './exchanges.ts';
import { headerOf, requestOf } from './har.ts';

/** Matches build assets and dev server endpoints, whose paths change with every build. */
const FRAMEWORK_INTERNAL =
  /^\w+:\/\/[^/]*\/(?:(?:_next|_nuxt|_app|@vite|@fs|@id)\/(?!data\/barksim|remote)|__nextjs|__manifest)/;
const COOKIE = /[^;\s][^;]*/g;
const ASSETS = ['script', 'style', 'image', 'font', 'manifest'];

/**
 * Drops requests for static assets and prefetched pages, unless their responses set a new cookie. If a dropped response
 * only renewed a cookie, as every Auth.js response does, later requests are rewritten to send the previous value.
 */
export function withoutIncidental(exchanges: readonly Exchange[]): Exchange[] {
  /** Maps each renewed cookie to its previous `name=value`. */
  const earlier = new Map<string, string>();
  const restore = (cookies: string): string => cookies.replaceAll(COOKIE, (cookie) => earlier.get(cookie) ?? cookie);
  const otherHeaders = exchanges.flatMap(({ headers }) => headers.filter(({ name }) => name !== 'cookie'));
  // These values can't be rewritten: a CSRF token must match its copy in a header, and an empty value is a deletion.
  const fixedValues = new Set(['', ...otherHeaders.map(({ value }) => value)]);
  return exchanges.flatMap((exchange) => {
    const sent = restore(headerOf(exchange, 'cookie')).match(COOKIE) ?? [];
    const set = exchange.response.headers.flatMap(({ name, value }) =>
      name === 'set-cookie' ? value.split(';', 1) : [],
    );
    const renewed = set.map((cookie) => sent.find((each) => each.split('=')[0] === cookie.split('=')[0]));
    const isNeeded = set.some(
      (cookie, at) =>
        renewed[at] !== cookie && (renewed[at] === undefined || fixedValues.has(cookie.replace(/^.*?=/, ''))),
    );
    if (FRAMEWORK_INTERNAL.test(exchange.url) || (isIncidental(exchange) && !isNeeded)) {
      for (const [at, cookie] of set.entries()) earlier.set(cookie, renewed[at] ?? cookie);
      return [];
    }
    const headers = exchange.headers.map(({ name, value }) => ({
      name,
      value: name === 'cookie' ? restore(value) : value,
    }));
    for (const cookie of set) earlier.delete(cookie);
    return { ...exchange, headers };
  });
}

function isIncidental(exchange: Exchange): boolean {
  return ASSETS.includes(headerOf(exchange, 'sec-fetch-dest')) || headerOf(exchange, 'next-router-prefetch') !== '';
}

/** Adds a header with the server action's name, because all actions on a page share the same method and path. */
export function withActionName(exchange: Exchange, actions: ServerActions): Exchange {
  const value = exchange.method === 'POST' ? nameAction(exchange, actions)?.replaceAll(/\W/g, '') : undefined;
  return value ? { ...exchange, headers: [...exchange.headers, { name: ACTION_HEADER, value }] } : exchange;
}

/** Finds a server action's name, either in the query (SvelteKit) or from its id in a header or the body (Next.js). */
function nameAction(exchange: Exchange, actions: ServerActions): string | undefined {
  if (actions.size === 0) return /[?&]\/(\w+)/.exec(exchange.url)?.[1];
  const text = headerOf(exchange, 'next-action') || requestOf(exchange).body.toString();
  return [...actions].find(([hash]) => text.includes(hash))?.[1].name;
}
