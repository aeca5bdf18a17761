/** `fetch`, on the simulated network. Node's own `fetch` opens real sockets. */
import type { Life } from '../../guest/life.ts';
import { notSimulated } from '../../guest/not-simulated.ts';
import { createResponse } from './fetch-response.ts';
import { HttpClient, type HttpRequest } from './http-client.ts';

const MAX_REDIRECTS = 20;
const REDIRECTS: ReadonlySet<number> = new Set([301, 302, 303, 307, 308]);

/** Handles URLs that need no network. */
const { fetch: realFetch } = globalThis;
/** Node.js 26 wants a dispatcher even for these URLs. Processes do not see its own. */
const WITHOUT_NETWORK = { dispatcher: { dispatch: notSimulated("Node's own fetch") } };

export function createFetch(life: Life): typeof fetch {
  const client = new HttpClient(life);

  /** Sends a request, and follows redirects. */
  async function follow(first: HttpRequest, redirect: RequestRedirect): Promise<Response> {
    let request = first;
    for (let redirects = 0; redirects <= MAX_REDIRECTS; redirects += 1) {
      const { url, method, signal } = request;
      if (!/^https?:$/.test(url.protocol)) throw new TypeError('fetch failed', { cause: new Error('unknown scheme') });
      signal?.throwIfAborted();
      life.guest.print(`sends ${method} ${url.href}`, true);
      const response = await client.send(request);
      const { status, location } = response.head;
      if (redirect !== 'follow' || location === undefined || !REDIRECTS.has(status))
        return createResponse(response, { url, method, isRedirected: redirects > 0 });
      response.body.discard();
      request = redirected(request, new URL(location, url), status);
    }
    throw new TypeError('fetch failed', { cause: new Error('redirect count exceeded') });
  }

  return async function fetch(input, init = {}) {
    if (/^(?:data|blob):/.test(input instanceof Request ? input.url : String(input)))
      return realFetch(input, { ...init, ...WITHOUT_NETWORK });
    try {
      const request = prepareSimple(input, init) ?? (await prepare(createRequest(input, init)));
      return await follow(request, init.redirect ?? (input instanceof Request ? input.redirect : 'follow'));
    } catch (error) {
      // Here, the stack includes the code that called `fetch`.
      if (error instanceof TypeError) Error.captureStackTrace(error);
      throw error;
    }
  };
}

const SIMPLE_METHODS: ReadonlySet<string> = new Set(['GET', 'DELETE', 'POST', 'PUT']);
const SIMPLE_HEADER = /^[\w-]+:[!-~]+(?: [!-~]+)*$/;

/**
 * Prepares a request with ordinary headers, and text as its body. Returns undefined for all others. They need a `Request`,
 * which takes longer than everything else here.
 */
function prepareSimple(input: unknown, init: RequestInit): HttpRequest | undefined {
  const { method = 'GET', headers: given = {}, body, signal, redirect: _redirect, ...others } = init;
  const isText = typeof body === 'string' && method !== 'GET';
  if (!SIMPLE_METHODS.has(method) || !(isText || body === undefined) || Object.keys(others).length > 0)
    return undefined;
  if (!(signal === undefined || signal instanceof AbortSignal) || input instanceof Request) return undefined;
  const headers: Record<string, string> = {};
  if (Object.getPrototypeOf(given) !== Object.prototype) return undefined;
  for (const [name, value] of Object.entries(given)) {
    const key = name.toLowerCase();
    if (key in headers || !SIMPLE_HEADER.test(`${key}:${value}`)) return undefined;
    headers[key] = String(value);
  }
  if (isText) headers['content-type'] ??= 'text/plain;charset=UTF-8';
  if (!URL.canParse(String(input))) return undefined;
  const url = new URL(String(input));
  if (url.username !== '' || url.password !== '') return undefined;
  return { url, method, headers, body: isText ? Buffer.from(body).toString('latin1') : undefined, signal };
}

function createRequest(...[input, init = {}]: Parameters<typeof fetch>): Request {
  const streamed = init.body instanceof ReadableStream ? { duplex: 'half' } : {};
  return new Request(input, { ...init, ...streamed });
}

async function prepare(request: Request): Promise<HttpRequest> {
  const body = request.body === null ? undefined : Buffer.from(await request.arrayBuffer()).toString('latin1');
  const { method, signal } = request;
  const headers = Object.fromEntries(request.headers);
  return withSeededBoundary({ url: new URL(request.url), method, headers, body, signal, source: request });
}

/** The boundary between the parts of a form is random. Node chooses it with real randomness. */
function withSeededBoundary(request: HttpRequest): HttpRequest {
  const type = request.headers['content-type'] ?? '';
  const [boundary] = /----formdata-undici-\d+/.exec(type) ?? [];
  if (boundary === undefined || request.body === undefined) return request;
  const seeded = boundary.replace(/\d+/, String(Math.random()).slice(2, 13).padEnd(11, '0'));
  return {
    ...request,
    headers: { ...request.headers, 'content-type': type.replace(boundary, seeded) },
    body: request.body.replaceAll(boundary, seeded),
  };
}

/** After 303, and after 301 or 302 for POST, the request becomes a GET (Fetch Standard, HTTP-redirect fetch). */
function redirected(request: HttpRequest, url: URL, status: number): HttpRequest {
  const becomesGet = status === 303 || (status < 303 && request.method === 'POST');
  return becomesGet ? { ...request, url, method: 'GET', body: undefined } : { ...request, url };
}
