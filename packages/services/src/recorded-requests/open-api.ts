/** Reads the routes in an OpenAPI document, and finds the ones that were never requested. */
import { httpKind } from '@barksim/wire';
import { parse } from 'yaml';
import { parseJson, withoutOrigins } from './exchange.ts';

export interface ApiRoutes {
  /** Routes in the form `DELETE /orders/{id}`. */
  readonly routes: readonly string[];
  /** The possible base paths of the routes. */
  readonly bases: readonly string[];
}

const METHODS = ['get', 'post', 'put', 'patch', 'delete'];

/** Parses JSON or YAML. Returns undefined if it isn't an OpenAPI document. */
export function readOpenApi(text: string): ApiRoutes | undefined {
  try {
    const { paths, basePath = '', servers = [] } = parseJson(text) ?? parse(text, { logLevel: 'error' });
    const routes = Object.entries<object>(paths).flatMap(([path, item]) =>
      METHODS.filter((method) => Object.hasOwn(item ?? {}, method)).map((method) => `${method.toUpperCase()} ${path}`),
    );
    const bases: string[] = [basePath, ...servers.map(({ url }: { url: string }) => withoutOrigins(url))];
    return { routes, bases };
  } catch {
    return undefined;
  }
}

/**
 * Returns the routes that were never requested. `requested` has entries such as `DELETE /orders/*`. If a request
 * matches several routes, it counts for the one with the fewest parameters.
 */
export function findUnexercised({ routes, bases }: ApiRoutes, requested: readonly string[]): string[] {
  const ranked = routes.toSorted((left, right) => left.split('{').length - right.split('{').length);
  const exercised = requested.map((request) =>
    ranked.find((route) => bases.some((base) => matches(route.replace(' ', ` ${base}`), request))),
  );
  return routes.filter((route) => !exercised.includes(route));
}

function matches(route: string, request: string): boolean {
  const segmentsOf = (text: string): string[] => text.split('/').filter(Boolean);
  const expected = segmentsOf(httpKind('', route.replaceAll(/\{.*?\}/g, '{}')));
  const seen = segmentsOf(request);
  return expected.length === seen.length && expected.every((each, at) => each.includes('{') || each === seen[at]);
}
