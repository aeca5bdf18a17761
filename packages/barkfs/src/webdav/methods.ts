/** The WebDAV methods (RFC 4918 §9) and the permissions they require. */
import { randomUUID } from 'node:crypto';
import { HttpError, ignoring } from '../http-error.ts';
import { isWithin } from '../files/paths.ts';
import { authorize, type Permission } from '../access/tokens.ts';
import { checkConditions, holdsLock } from './conditions.ts';
import { copyOrMove } from './copy-and-move.ts';
import { download } from './download.ts';
import { headerOf, refuseOrphan, reply, replyWithXml, requireParent, xmlOf, type Exchange } from './exchange.ts';
import { describeLock } from './locks.ts';
import { findProperties, patchProperties } from './properties.ts';
import { upload } from './upload.ts';
import { element, elementsIn, textIn } from './xml.ts';

const MAX_LOCK_SECONDS = 3_600;

/** Each method's handler and the permission it needs. COPY and MOVE also need `write` on the destination. */
const METHODS: Readonly<Record<string, readonly [Permission, (exchange: Exchange) => Promise<void> | void]>> = {
  GET: ['read', download],
  HEAD: ['read', download],
  PROPFIND: ['read', findProperties],
  COPY: ['read', copyOrMove],
  MOVE: ['write', copyOrMove],
  PUT: ['write', upload],
  MKCOL: ['write', makeDirectory],
  DELETE: ['write', remove],
  PROPPATCH: ['write', patchProperties],
  LOCK: ['write', lock],
  UNLOCK: ['write', unlock],
};

const ALLOW = ['OPTIONS', ...Object.keys(METHODS)].join(', ');

export async function serveWebdav(exchange: Exchange): Promise<void> {
  const { request, response, grant, path } = exchange;
  if (request.method === 'OPTIONS')
    return void response
      .writeHead(200, { allow: ALLOW, dav: '1, 2', 'ms-author-via': 'DAV', 'content-length': 0 })
      .end();
  const method = METHODS[request.method!];
  if (method === undefined) throw new HttpError(405, `unsupported method: expected one of ${ALLOW}`, { allow: ALLOW });
  const [permission, serve] = method;
  authorize(grant, permission, path);
  await serve(exchange);
}

async function makeDirectory(exchange: Exchange): Promise<void> {
  const { files, path } = exchange;
  if (Number(headerOf(exchange, 'content-length')) > 0) throw new HttpError(415, 'expected a request without a body');
  if (path === '/') throw new HttpError(405, '/: already exists');
  await checkConditions(exchange, path);
  await files.run({ f: 'mkdir', path }).catch(refuseOrphan(path));
  reply(exchange, 201);
}

/** Handles DELETE. With `Depth: 0`, a directory is only deleted if it is empty. */
async function remove(exchange: Exchange): Promise<void> {
  const { files, path, locks } = exchange;
  const condition = await checkConditions(exchange, path);
  await (headerOf(exchange, 'depth') === '0'
    ? files.run({ f: 'delete', path, ...condition })
    : files.remove(path, condition));
  locks.removeWhere((held) => isWithin(held.path, path));
  reply(exchange, 204);
}

/** Handles LOCK. A request without a body refreshes a lock. Locking a nonexistent path creates an empty file. */
async function lock(exchange: Exchange): Promise<void> {
  const { response, files, path, grant, locks } = exchange;
  const body = await xmlOf(exchange);
  const seconds = Number(/Second-(\d+)/.exec(headerOf(exchange, 'timeout') ?? '')?.[1] ?? Infinity);
  const expiresAtMillis = performance.now() + Math.min(seconds, MAX_LOCK_SECONDS) * 1_000;
  if (body === undefined) {
    const held = locks.on(path).find((each) => holdsLock(exchange, each));
    if (held === undefined) throw new HttpError(412, `${path}: expected a valid lock token in the If header`);
    held.expiresAtMillis = expiresAtMillis;
    return replyWithXml(exchange, 200, 'prop', [element('lockdiscovery', describeLock(held))]);
  }
  const isNew = (await files.kindOf(path)) === undefined;
  if (isNew) {
    await requireParent(exchange, path);
    await checkConditions(exchange, path);
    await files.run({ f: 'create', path }).catch(ignoring(405));
  }
  const added = {
    token: `urn:uuid:${randomUUID()}`,
    client: grant.name,
    owner: textIn(body, 'owner') ?? '',
    path,
    isDeep: headerOf(exchange, 'depth') !== '0',
    isShared: elementsIn(body, 'shared').length > 0,
    expiresAtMillis,
  };
  locks.add(added);
  response.setHeader('lock-token', `<${added.token}>`);
  await replyWithXml(exchange, isNew ? 201 : 200, 'prop', [element('lockdiscovery', describeLock(added))]);
}

function unlock(exchange: Exchange): void {
  const { locks, path } = exchange;
  const held = locks.on(path).find((each) => holdsLock(exchange, each, 'lock-token'));
  if (held === undefined) throw new HttpError(409, `${path}: expected a valid Lock-Token header`);
  locks.removeWhere((each) => each === held);
  reply(exchange, 204);
}
