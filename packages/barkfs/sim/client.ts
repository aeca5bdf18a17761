/** Sends random WebDAV requests for a few paths to random gateways, and records the responses in the history. */
import { hash, randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import https from 'node:https';
import { hostname } from 'node:os';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { history, sometimes } from 'barksim/inside';
import { CHUNK_BYTES, TOKEN, WEBDAV_PORT } from './cluster.ts';
import { DIRECTORY, DONE, isRead, type Method, type Request } from './tree-model.ts';

const GATEWAYS = process.env['GATEWAYS']!.split(',');
const FILES = ['/a', '/b', '/c', '/d/a', '/e/a'];
const DIRECTORIES = ['/d', '/e'];
const TIMEOUT_MILLIS = 5_000;
/** To provoke races, all clients send their requests at multiples of this interval, mostly for the same file. */
const ROUND_MILLIS = 600;
const ROUNDS_PER_RACE = 10;

type Drawn = readonly [method: Method, request: Request, body?: Buffer];

/** Maps each file content that this client has read to its ETag. */
const tags = new Map<string, string>();

const pick = <Item>(items: readonly Item[]): Item => items[randomInt(items.length)]!;
const contentOf = (md5: string, size: number | string): string => `${md5.slice(0, 8)}, ${size} B`;

/** Returns a request with the given destination and a random source. */
function towards(to: string, paths: readonly string[]): Request {
  return { path: pick(paths.filter((other) => other !== to)), to };
}

function put(request: Request): Drawn {
  const body = randomBytes(pick([8, 8, 8, 100, randomInt(3 * CHUNK_BYTES)]));
  return ['PUT', { ...request, content: contentOf(hash('md5', body), body.length) }, body];
}

/** Picks a random request. Never overwrites a directory or deletes one recursively, since neither is atomic. */
function drawRequest(path: string): Drawn {
  return pick<() => Drawn>([
    () => ['GET', { path }],
    () => ['PROPFIND', { path: pick([path, ...DIRECTORIES]) }],
    () => put({ path }),
    () => put({ path, onlyIfNew: true }),
    () => ['DELETE', { path }],
    () => [pick(['MKCOL', 'MKCOL', 'DELETE'] as const), { path: pick(DIRECTORIES) }],
    () => ['MOVE', { ...towards(path, FILES), onlyIfNew: true }],
    () => [pick(['MOVE', 'COPY'] as const), { ...towards(path, FILES), onlyIfNew: pick([false, true]) }],
    () => [pick(['MOVE', 'COPY'] as const), { ...towards(pick(DIRECTORIES), DIRECTORIES), onlyIfNew: true }],
  ])();
}

function drawUpdate(request: Request): Drawn {
  const to = towards(request.path, FILES).path;
  return pick<Drawn>([put(request), put(request), ['DELETE', request], ['MOVE', { ...request, to }]]);
}

function headersOf(method: Method, { to, onlyIfNew = false, onlyIfContent }: Request): Record<string, string> {
  return {
    authorization: `Bearer ${TOKEN}`,
    ...((method === 'PROPFIND' || method === 'DELETE') && { depth: '0' }),
    ...(to !== undefined && { destination: to, overwrite: onlyIfNew ? 'F' : 'T' }),
    ...(method === 'PUT' && onlyIfNew && { 'if-none-match': '*' }),
    ...(onlyIfContent !== undefined && { 'if-match': tags.get(onlyIfContent)! }),
  };
}

/** Sends a request and returns its result in the model's format. Throws if the response is inconclusive. */
async function send([method, request, body]: Drawn): Promise<string | number> {
  const { path } = request;
  const options = { method, path, headers: headersOf(method, request), signal: AbortSignal.timeout(TIMEOUT_MILLIS) };
  const sent = https.request({ host: pick(GATEWAYS), port: WEBDAV_PORT, rejectUnauthorized: false, ...options });
  const [response] = (await once(sent.on('error', () => undefined).end(body), 'response')) as [IncomingMessage];
  const reply = await buffer(response);
  const status = response.statusCode!;
  if (status === 503 || status === 507) throw new Error(reply.toString());
  // Node.js itself replies like this if the connection closes in the middle of a request.
  if (status === 400 && reply.length === 0) throw Object.assign(new Error('incomplete request'), { code: 'ECUT' });
  if (status >= 300) return status;
  if (method === 'PROPFIND') return entryOf(reply.toString());
  if (method !== 'GET') return DONE;
  const content = contentOf(hash('md5', reply), reply.length);
  tags.set(content, response.headers.etag!);
  return content;
}

function entryOf(xml: string): string {
  if (xml.includes('<D:collection/>')) return DIRECTORY;
  const size = /getcontentlength>(\d+)/.exec(xml)?.[1];
  if (size === undefined) throw new Error('no chunk server has told the size');
  return contentOf(/MD5:(\w+)/.exec(xml)?.[1] ?? 'no hash', size);
}

async function sendAndRecord(drawn: Drawn): Promise<string | number | undefined> {
  const [f, value] = drawn;
  const operation = history.invoke({ f, value });
  try {
    const result = await send(drawn);
    history.ok(operation, result);
    sometimes(`${f} ${typeof result === 'number' ? result : DONE}`);
    return result;
  } catch (error) {
    const changedNothing = isRead(f) || ['ECONNREFUSED', 'ECUT'].includes((error as NodeJS.ErrnoException).code!);
    history[changedNothing ? 'fail' : 'unknown'](operation, String(error));
    return undefined;
  }
}

const nextRound = (): Promise<void> => sleep(ROUND_MILLIS - (Date.now() % ROUND_MILLIS));

/**
 * Races the other clients to move a file to the same new path and update it. Random requests rarely collide this way.
 */
async function raceFor(to: string): Promise<void> {
  const path = `/${hostname()}`;
  await sendAndRecord(put({ path }));
  await nextRound();
  await sendAndRecord(['MOVE', { path, to, onlyIfNew: true }]);
  const content = await sendAndRecord(['GET', { path: to }]);
  await nextRound();
  if (typeof content === 'string') await sendAndRecord(put({ path: to, onlyIfContent: content }));
  await nextRound();
}

for (;;) {
  await nextRound();
  const round = Math.round(Date.now() / ROUND_MILLIS);
  if (round % ROUNDS_PER_RACE === 0) await raceFor(`/moved${round}`);
  const shared = FILES[Math.floor(Date.now() / ROUND_MILLIS / 3) % FILES.length]!;
  const path = pick([shared, shared, shared, pick(FILES)]);
  const isUpdate = randomInt(3) === 0;
  const result = await sendAndRecord(isUpdate ? ['GET', { path }] : drawRequest(path));
  if (isUpdate)
    await sendAndRecord(typeof result === 'string' ? drawUpdate({ path, onlyIfContent: result }) : put({ path }));
}
