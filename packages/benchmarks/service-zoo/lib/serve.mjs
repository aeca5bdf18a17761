// A server for JSON over HTTP.
import http from 'node:http';
import { text } from 'node:stream/consumers';

/** Serves the routes on port 80. After SIGTERM, it finishes the requests in progress and exits. */
export function serve(routes) {
  return listen(router(routes));
}

/** Like `serve`, but for a plain `node:http` request listener. */
export function listen(listener) {
  const server = http.createServer((request, response) => {
    response.on('close', () => server.listening || server.closeIdleConnections());
    listener(request, response);
  });
  process.once('SIGTERM', () => server.close(() => process.exit(0)));
  return server.listen(80);
}

/**
 * Returns a listener for routes such as `'GET /orders/:id'`. A handler receives the route parameters, `body` and
 * `headers`. It returns a status and a body. If it throws, the status is 500.
 */
export function router(routes) {
  const patterns = Object.entries(routes).map(([route, handler]) => ({
    pattern: new RegExp(`^${route.replaceAll(/:(\w+)/g, '(?<$1>[^/]+)')}$`),
    handler,
  }));

  async function handle(request) {
    const json = await text(request);
    const { method, url, headers } = request;
    for (const { pattern, handler } of patterns) {
      const match = pattern.exec(`${method} ${url}`);
      if (match) return handler({ ...match.groups, headers, body: json === '' ? undefined : JSON.parse(json) });
    }
    return [404];
  }

  return async (request, response) => {
    const [status, body] = await handle(request).catch((error) => {
      console.error(`${request.method} ${request.url}: ${error.message}`);
      return [500];
    });
    response.statusCode = status;
    response.end(JSON.stringify(body));
  };
}
