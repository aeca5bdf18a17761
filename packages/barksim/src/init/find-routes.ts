/** Guesses the HTTP routes of a service from its source. A run then shows which of them exist. */
import fs from 'node:fs';
import path from 'node:path';
import { glob } from 'tinyglobby';

const MAX_FILES = 200;
const MAX_ROUTES = 60;
const IGNORED = [
  '**/{node_modules,dist,build,coverage,public,sim,test,tests,__tests__}/**',
  '**/*.{test,spec,sim,d}.*',
];

const PATH = String.raw`['"\x60](/[\w/:.-]*)['"\x60]`;
/** As in Express, Fastify, Koa and Hono. Requests that delete are left to the user. */
const HANDLER = new RegExp(String.raw`\.(get|post|put|patch)(?:<[^(]*>)?\(\s*${PATH}`, 'g');
/** As in a server on `node:http`. */
const COMPARISON = new RegExp(String.raw`(?:(?:url|path|pathname)\s*===?|case)\s*${PATH}`, 'g');
const PREFIX = new RegExp(String.raw`(?:\.(?:use|route|basePath)\(|prefix:)\s*${PATH}`, 'g');

/** Returns routes such as `POST /orders`, for the program `file`. */
export async function guessRoutes(file: string): Promise<string[]> {
  const files = await glob('**/*.{js,cjs,mjs,ts,cts,mts}', {
    cwd: path.dirname(file),
    ignore: IGNORED,
    absolute: true,
  });
  const sources = [...new Set([file, ...files.sort()])]
    .slice(0, MAX_FILES)
    .map((each) => fs.readFileSync(each, 'utf8'));
  const source = sources.join('\n');
  const prefixes = ['', ...[...source.matchAll(PREFIX)].map(([, prefix]) => prefix!.replace(/\/$/, ''))];
  const handled = prefixes.flatMap((prefix) =>
    [...source.matchAll(HANDLER)].map(([, method, route]) => `${method!.toUpperCase()} ${join(prefix, route!)}`),
  );
  const compared = source.split('\n').flatMap((line) => {
    const [method = 'GET'] = /\b(?:POST|PUT|PATCH|DELETE)\b/.exec(line) ?? [];
    return method === 'DELETE' ? [] : [...line.matchAll(COMPARISON)].map(([, route]) => `${method} ${route}`);
  });
  return [...new Set([...[...compared, ...handled].slice(0, MAX_ROUTES), 'GET /'])];
}

function join(prefix: string, route: string): string {
  return prefix !== '' && route === '/' ? prefix : prefix + route;
}
