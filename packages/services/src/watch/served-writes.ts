/** Notes what the rule `writes/succeed` needs to know about a server. */
import type { IncomingMessage } from 'node:http';
import { isWriteRoute } from '@barksim/wire';

interface ExpressRouter {
  readonly stack?: readonly { readonly route?: { readonly methods?: object }; readonly handle?: ExpressRouter }[];
}

const WRITE_METHODS = ['post', 'put', 'patch', 'delete'];

export class ServedWrites {
  /** The routes on which a write has succeeded without a cookie or an `Authorization` header. */
  readonly openRoutes = new Set<string>();
  /** Whether the program has registered a route that writes. Undefined until Express has answered a request. */
  hasRoutes: boolean | undefined = undefined;

  noteSuccess(route: string, message: IncomingMessage): void {
    const { app, headers = {} } = message as Partial<IncomingMessage> & { app?: any };
    // In Express 4, `router` throws.
    if (typeof app === 'function') this.hasRoutes ??= hasWriteRoute(app.lazyrouter ? app._router : app.router);
    if (isWriteRoute(route) && !('authorization' in headers || 'cookie' in headers)) this.openRoutes.add(route);
  }
}

function hasWriteRoute(root: ExpressRouter | undefined): boolean {
  const routers = new Set([root]);
  for (const router of routers)
    for (const { route: { methods = {} } = {}, handle } of Array.isArray(router?.stack) ? router.stack : []) {
      // A route for all methods is a middleware.
      if (!('trace' in methods) && WRITE_METHODS.some((method) => method in methods)) return true;
      routers.add(handle);
    }
  return false;
}
