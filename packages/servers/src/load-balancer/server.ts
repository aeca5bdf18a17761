/**
 * A load balancer for HTTP/1.1 and WebSockets. Like nginx without `keepalive`, it opens a connection per request and
 * responds with 502 if that fails. Unlike nginx, it never resends a request, so lost requests aren't hidden.
 */
import http from 'node:http';
import type { Socket } from 'node:net';
import { pipeline, type Duplex } from 'node:stream';
import { Rotation } from './rotation.ts';

export interface LoadBalancerSettings {
  /** The group to forward requests to. Its instances listen on `groupPort`. */
  readonly group: string;
  readonly groupPort: number;
  readonly port: number;
}

/** These timeouts match nginx's defaults. */
const READ_TIMEOUT_MILLIS = 60_000;
const KEEP_ALIVE_MILLIS = 75_000;

export function startLoadBalancer({ group, groupPort, port }: LoadBalancerSettings): void {
  const rotation = new Rotation(group, groupPort);
  const server = http.createServer({ keepAliveTimeout: KEEP_ALIVE_MILLIS }, (request, response) => {
    rotation.connect().then(
      (upstream) => forward(request, response, upstream),
      (error: Error) => fail(response, 502, error),
    );
  });
  server.on('upgrade', (request, client, head) => {
    client.on('error', () => {});
    rotation.connect().then(
      (upstream) => tunnel(request, head, client, upstream),
      () => client.end('HTTP/1.1 502 Bad Gateway\r\nConnection: close\r\n\r\n'),
    );
  });
  server.listen(port);
}

function forward(request: http.IncomingMessage, response: http.ServerResponse, upstream: Socket): void {
  if (response.destroyed) return void upstream.destroy();
  const outgoing = http.request({
    createConnection: () => upstream,
    method: request.method,
    path: request.url,
    headers: { ...endToEnd(request.headers), 'x-forwarded-for': request.socket.remoteAddress ?? '' },
  });
  outgoing.setTimeout(READ_TIMEOUT_MILLIS, () => {
    fail(response, 504, new Error('the instance does not answer'));
    outgoing.destroy();
  });
  outgoing.on('error', (error) => fail(response, 502, error));
  outgoing.on('response', (incoming) => {
    response.writeHead(incoming.statusCode!, endToEnd(incoming.headers)).flushHeaders();
    // This destroys the client's connection if the response is cut off.
    pipeline(incoming, response, () => {});
  });
  response.on('close', () => outgoing.destroy());
  request.pipe(outgoing);
}

/** Removes hop-by-hop headers. */
function endToEnd(headers: http.IncomingHttpHeaders): http.IncomingHttpHeaders {
  const { connection: _connection, 'keep-alive': _keepAlive, ...others } = headers;
  return others;
}

function fail(response: http.ServerResponse, status: number, error: Error): void {
  if (response.writableEnded || response.destroyed) return;
  if (response.headersSent) response.destroy();
  else response.writeHead(status).end(`${http.STATUS_CODES[status]}: ${error.message}\n`);
}

function tunnel(
  { method, url, rawHeaders }: http.IncomingMessage,
  head: Buffer,
  client: Duplex,
  upstream: Socket,
): void {
  const headers = rawHeaders.map((text, at) => text + (at % 2 === 0 ? ': ' : '\r\n')).join('');
  upstream.write(Buffer.concat([Buffer.from(`${method} ${url} HTTP/1.1\r\n${headers}\r\n`, 'latin1'), head]));
  pipeline(client, upstream, client, () => {});
}
