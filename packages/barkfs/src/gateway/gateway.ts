/**
 * A gateway is a cluster node that serves WebDAV and the status page. Clients only talk to gateways, so masters and
 * chunk servers never receive messages from anyone without a certificate.
 */
import fs from 'node:fs';
import http from 'node:http';
import https from 'node:https';
import type { Socket } from 'node:net';
import { inspect } from 'node:util';
import { isLoopback, listen, type NodeOptions, type RealNode } from 'barksim/host';
import { readCredentials } from '../cluster/cluster-folder.ts';
import { clusterStatus } from '../cluster/status.ts';
import { Locks } from '../webdav/locks.ts';
import { serveWebdav } from '../webdav/methods.ts';
import { Connections } from './connections.ts';
import { FileSystem } from '../files/file-system.ts';
import { HttpError } from '../http-error.ts';
import { startClientNode } from '../files/operations.ts';
import { OPERATOR_PATH, serveOperator } from './operator-requests.ts';
import { OWN_DIRECTORY, pathOfUrl } from '../files/paths.ts';
import { RequestLimits } from '../access/request-limits.ts';
import { authorize, TokenFile, type Grant } from '../access/tokens.ts';

const MAX_CONNECTIONS = 1_024;
const IDLE_MILLIS = 300_000;
/** There is no request timeout, so a large upload can take as long as it needs unless it goes idle. */
const TIMEOUTS = { requestTimeout: 0, headersTimeout: 30_000, keepAliveTimeout: 30_000 };

/** The status page's static files. They contain no cluster data, so they are served without a token. */
const PAGE_FILES = new Map([
  [OWN_DIRECTORY, { file: 'index.html', type: 'text/html' }],
  [`${OWN_DIRECTORY}/page.js`, { file: 'page.js', type: 'text/javascript' }],
  [`${OWN_DIRECTORY}/page.css`, { file: 'page.css', type: 'text/css' }],
]);

/** Returns a gateway's URL. Anything but loopback uses HTTPS, so that tokens never cross a network in plain text. */
export function urlOf(address: string): string {
  return `${isLoopback(address) ? 'http' : 'https'}://${address}`;
}

/** Serves clients at `address` until the node stops. */
export async function startGateway(folder: string, options: NodeOptions, address: string): Promise<RealNode> {
  const server = isLoopback(address)
    ? http.createServer(TIMEOUTS)
    : https.createServer({ ...TIMEOUTS, ...readCredentials(folder, options.name) });
  const { node, run } = await startClientNode(options);
  const files = new FileSystem(run, options.name, options.options);
  const tokens = new TokenFile(folder);
  const limits = new RequestLimits();
  const locks = new Locks();
  const connections = new Connections(MAX_CONNECTIONS);
  const countReply = node.metrics.counter('barkfs_http_replies_total', 'Replies to clients', 'status');

  async function serve(request: http.IncomingMessage, response: http.ServerResponse): Promise<void> {
    const path = pathOfUrl(request.url!);
    const page = request.method === 'GET' ? PAGE_FILES.get(path) : undefined;
    response.setHeader('x-content-type-options', 'nosniff');
    if (page !== undefined) {
      response.writeHead(200, {
        'content-type': `${page.type}; charset=utf-8`,
        'content-security-policy': "default-src 'self'; img-src data:",
      });
      return void response.end(fs.readFileSync(new URL(`../../page/${page.file}`, import.meta.url)));
    }
    const authenticate = (): Grant => tokens.authenticate(request.headers.authorization);
    const grant = authenticate();
    const finish = limits.admit(grant, performance.now());
    response.once('close', connections.protect(request.socket));
    try {
      const exchange = { request, response, path, grant, authenticate, files, locks, limits };
      if (path === OPERATOR_PATH) return await serveOperator(exchange);
      if (path !== `${OWN_DIRECTORY}/status`) return await serveWebdav(exchange);
      authorize(grant, 'status');
      const status = await clusterStatus(node);
      response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(status));
    } finally {
      finish();
    }
  }

  function refuse(request: http.IncomingMessage, response: http.ServerResponse, error: unknown): void {
    const isKnown = error instanceof HttpError;
    const { status, message, headers } = isKnown ? error : new HttpError(500, 'internal error: see the gateway log');
    const { method, url } = request;
    if (status >= 500) node.log('warn', 'request-failed', { method, url, error: isKnown ? message : inspect(error) });
    if (response.headersSent) return void response.destroy();
    // Drain the rest of the upload. If we closed the connection instead, the client could miss the response.
    request.resume();
    response.writeHead(status, { 'content-type': 'text/plain; charset=utf-8', ...headers }).end(`${message}\n`);
  }

  server.on('connection', (socket: Socket) => connections.add(socket));
  server.setTimeout(IDLE_MILLIS);
  server.on('request', (request: http.IncomingMessage, response: http.ServerResponse) => {
    void serve(request, response)
      .catch((error) => refuse(request, response, error))
      .then(() => countReply(String(response.statusCode)));
  });
  void node.ended.then(() => server.close().closeAllConnections());
  await listen(server, address).catch(async (error) => {
    await node.stop();
    throw error;
  });
  return node;
}
