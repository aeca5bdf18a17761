/**
 * Preloaded into every Node.js process and thread of the recorded command. It runs outside the test runner's sandbox
 * and writes events synchronously, so nothing is lost if the process is killed.
 */
import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';
import type { EventEmitter } from 'node:events';
import fs from 'node:fs';
import http, { type IncomingMessage, type ServerResponse } from 'node:http';
import https from 'node:https';
import net from 'node:net';
import { threadId } from 'node:worker_threads';
import { watchFiles } from '@barksim/servers/file-changes';
import { COPY_VARIABLE, EVENTS_VARIABLE, NODE_ENV_VARIABLE, type Header, type RecorderEvent } from './events.ts';

/** Test runners that default `NODE_ENV` to `test`, which services often rely on. */
const SETS_NODE_ENV = /\/(jest|vitest|ava)(\.[cm]?js)?$/;

// Capture these functions before tests can mock them.
const { writeSync } = fs;
const monotonicNanos = process.hrtime.bigint;

const descriptor = fs.openSync(process.env[EVENTS_VARIABLE] ?? '/dev/null', 'a');
const copy = process.env[COPY_VARIABLE] ?? '';
const handling = new AsyncLocalStorage<{ readonly handler: string; readonly response: ServerResponse }>();
const ids = new WeakMap<object, string>();
let idCount = 0;

function idOf(thing: object): string {
  if (!ids.has(thing)) ids.set(thing, `${process.pid}.${threadId}.${idCount++}`);
  return ids.get(thing)!;
}

function emit(event: RecorderEvent): void {
  writeSync(descriptor, `${JSON.stringify({ ...event, atMillis: Number(monotonicNanos()) / 1e6 })}\n`);
}

/** Wraps a method. `around` receives a function that calls the original. */
function wrap<Owner extends object>(
  owner: Owner,
  name: keyof Owner,
  around: (proceed: () => unknown, args: any[], self: Owner) => unknown,
): void {
  const original = owner[name] as (...args: unknown[]) => unknown;
  function wrapped(this: Owner, ...args: unknown[]): unknown {
    return around(() => original.apply(this, args), args, this);
  }
  Object.assign(owner, { [name]: wrapped });
}

function emitBody(kind: 'request-body' | 'response-body', id: string, [chunk, encoding]: any[]): void {
  if (typeof chunk !== 'string' && !ArrayBuffer.isView(chunk)) return;
  const bytes = Buffer.from(chunk as string, Buffer.isEncoding(encoding) ? encoding : 'utf8');
  emit({ kind, id, base64: bytes.toString('base64') });
}

/** Parses the raw header block that Node.js sent, because `getHeaders` omits headers passed to `writeHead`. */
function sentHeaders(response: ServerResponse & { _header?: string }): Header[] {
  const lines = (response._header ?? '').matchAll(/\n([^:]+): ([^\r]*)/g);
  return Array.from(lines, ([, name, value]) => ({ name: name!.toLowerCase(), value: value! }));
}

function watchRequest(request: IncomingMessage, response: ServerResponse, handler: string): void {
  if (ids.has(request)) return;
  const id = idOf(request);
  const { method = 'GET', socket } = request;
  const url = `${'encrypted' in socket ? 'https' : 'http'}://${request.headers.host ?? 'localhost'}${request.url}`;
  const headers = Object.entries(request.headers).map(([name, value]) => ({ name, value: String(value) }));
  const ports = { port: socket.localPort, clientPort: socket.remotePort };
  emit({ kind: 'request', id, pid: process.pid, handler, ...ports, method, url, headers });
  wrap(request, 'push', (proceed, args) => {
    emitBody('request-body', id, args);
    return proceed();
  });
  wrap(request, 'emit', (proceed) => handling.run({ handler, response }, proceed));
  watchResponse(response, id, method === 'GET' ? undefined : watchFiles(copy));
}

function watchResponse(response: ServerResponse, id: string, listChanges?: () => string[]): void {
  let hasEnded = false;
  wrap(response, 'write', (proceed, args) => {
    if (!hasEnded) emitBody('response-body', id, args);
    return proceed();
  });
  wrap(response, 'end', (proceed, args) => {
    if (hasEnded) return proceed();
    hasEnded = true;
    emitBody('response-body', id, args);
    if (listChanges !== undefined) emit({ kind: 'changed-files', id, files: listChanges() });
    // Write the event before sending the response, because the client may kill the service as soon as it arrives.
    const { socket } = response;
    const release = socket === null ? undefined : holdOutput(socket);
    try {
      return proceed();
    } finally {
      emit({ kind: 'response', id, status: response.statusCode, headers: sentHeaders(response) });
      release?.();
    }
  });
}

/** Holds back a response by deferring the `uncork` calls in `response.end` until the returned function is called. */
function holdOutput(socket: net.Socket): () => void {
  const { uncork } = socket;
  let callCount = 0;
  socket.uncork = () => void (callCount += 1);
  return () => {
    socket.uncork = uncork;
    for (; callCount > 0; callCount -= 1) socket.uncork();
  };
}

function watchServers(prototype: EventEmitter): void {
  wrap(prototype, 'emit', (proceed, [name, request, response], server) => {
    if (name !== 'request' || !request?.socket) return proceed();
    const handler = idOf(server.listeners('request')[0] ?? server);
    watchRequest(request, response, handler);
    return handling.run({ handler, response }, proceed);
  });
}

function watchConnections(): void {
  wrap(net.Socket.prototype, 'connect', (proceed, _args, socket) => {
    // Ignore the context after the response ends, because pool and server callbacks can leak it into test code.
    const current = handling.getStore();
    const caller = current?.response.writableEnded === false ? current.handler : undefined;
    socket.prependOnceListener('connect', () => {
      const { remotePort: port, localPort: clientPort } = socket;
      if (port !== undefined && clientPort !== undefined)
        emit({ kind: 'connect', pid: process.pid, port, clientPort, caller });
    });
    return proceed();
  });
}

/** Records Fastify's `inject` calls, which bypass the HTTP server but still run hooks. */
function watchFastify({ fastify }: any): void {
  fastify.addHook(
    'onRequest',
    (request: { raw: IncomingMessage }, reply: { raw: ServerResponse }, done: () => void) => {
      if (ids.has(request.raw) || !(reply.raw instanceof http.ServerResponse)) return done();
      watchRequest(request.raw, reply.raw, idOf(fastify));
      handling.run({ handler: idOf(fastify), response: reply.raw }, done);
    },
  );
}

if (SETS_NODE_ENV.test(process.argv[1] ?? '') && process.env['NODE_ENV'] === process.env[NODE_ENV_VARIABLE])
  process.env['NODE_ENV'] = 'test';
watchServers(http.Server.prototype);
watchServers(https.Server.prototype);
watchConnections();
subscribe('fastify.initialization', watchFastify);
