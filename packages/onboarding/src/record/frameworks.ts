/** Tidies the requests of a browser to a full-stack framework. */
import type { ServerActions } from '@barksim/servers/internal';
import { ACTION_HEADER } from '@barksim/wire';
import type { Exchange } from './exchanges.ts';
import { headerOf, requestOf } from './har.ts';

/** The files of a build, and the tools of a server for development. Their paths change with each build. */
const OF_FRAMEWORK =
  /^\w+:\/\/[^/]*\/(?:(?:_next|_nuxt|_app|@vite|@fs|@id)\/(?!data\/barksim|remote)|__nextjs|__manifest)/;
const ASSETS = ['script', 'style', 'image', 'font', 'manifest'];

/** False for assets, and for the pages that a router loads in advance, unless they renew a cookie for later requests. */
export function isOfApplication(exchange: Exchange): boolean {
  if (OF_FRAMEWORK.test(exchange.url)) return false;
  const isIncidental =
    ASSETS.includes(headerOf(exchange, 'sec-fetch-dest')) || headerOf(exchange, 'next-router-prefetch') !== '';
  return !isIncidental || headerOf(exchange.response, 'set-cookie') !== '';
}

/** All actions of a page have the same method and path. */
export function withActionName(exchange: Exchange, actions: ServerActions): Exchange {
  const value = exchange.method === 'POST' ? nameAction(exchange, actions)?.replaceAll(/\W/g, '') : undefined;
  return value ? { ...exchange, headers: [...exchange.headers, { name: ACTION_HEADER, value }] } : exchange;
}

/** SvelteKit has the name in the query. Next.js has an id in a header, or in the body of a form without JavaScript. */
function nameAction(exchange: Exchange, actions: ServerActions): string | undefined {
  if (actions.size === 0) return /[?&]\/(\w+)/.exec(exchange.url)?.[1];
  const text = headerOf(exchange, 'next-action') || requestOf(exchange).body.toString();
  return [...actions].find(([hash]) => text.includes(hash))?.[1].name;
}
