/** Reads the routes of an OpenAPI document, and finds those without requests. */
import { httpKind } from '@barksim/wire';
import { parse } from 'yaml';
import { parseJson, withoutOrigins } from './exchange.ts';

export interface ApiRoutes {
  /** Such as `DELETE /orders/{id}`. */
  readonly routes: readonly string[];
  /** The paths to which the routes may be relative. */
  readonly bases: readonly string[];
}

const METHODS = ['get', 'post', 'put', 'patch', 'delete'];

/** Takes JSON or YAML. Returns undefined if the text is no such document. */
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

/** `requested` has routes such as `DELETE /orders/*`. A fixed segment wins over a parameter. */
export function findUnexercised({ routes, bases }: ApiRoutes, requested: readonly string[]): string[] {
  const ranked = routes.toSorted((left, right) => left.split('{').length - right.split('{').length);
  const exercised = requested.map((request) =>
    ranked.find((route) => bases.some((base) => matches(route.replace(' ', ` ${base}`), request))),
  );
  return routes.filter((route) => !exercised.includes(route));
}

function matches(route: string, request: string): boolean {
  const segmentsOf = (text: string): string[] => text.split('/').filter(Boolean);
  const [expected, seen] = [segmentsOf(httpKind('', route.replaceAll(/\{.*?\}/g, '{}'))), segmentsOf(request)];
  return expected.length === seen.length && expected.every((each, at) => each.includes('{') || each === seen[at]);
}
