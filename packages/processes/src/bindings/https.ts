/** `node:https`: the simulated `http` module over simulated TLS. Relies on Node's private `_defaultAgent` option. */
import type http from 'node:http';
import type https from 'node:https';
import type net from 'node:net';
import type tls from 'node:tls';
import { urlToHttpOptions } from 'node:url';
import { callableClass } from './callable-class.ts';
import { endRequest } from './http.ts';
import { acceptTls, SECURE_SERVER } from './tls.ts';

const PORT = 443;

/** Turns a new HTTP server into an HTTPS server, given its constructor arguments. */
function secureServer(server: http.Server, args: readonly any[]): void {
  // The HTTP parser starts after the handshake.
  for (const listener of server.listeners('connection')) server.on('secureConnection', listener as () => void);
  server.removeAllListeners('connection');
  const options = typeof args[0] === 'object' ? args[0] : {};
  acceptTls(server, { ...(options?.ALPNCallback === undefined && { ALPNProtocols: ['http/1.1'] }), ...options });
  server.on('tlsClientError', (error, socket) => server.emit('clientError', error, socket));
}

export function createHttps(simulatedHttp: typeof http, simulatedTls: typeof tls): typeof https {
  class Agent extends simulatedHttp.Agent {
    readonly defaultPort = PORT;
    readonly protocol = 'https:';

    override createConnection(...args: any[]): net.Socket {
      return (simulatedTls.connect as (...args: any[]) => net.Socket)(...args);
    }
  }

  class Server extends simulatedHttp.Server {
    constructor(...args: any[]) {
      super(...args);
      secureServer(this, args);
    }
  }

  /** Supports ES5-style subclasses, which call the constructor on their own instance. */
  function initializeServer(this: http.Server, ...args: any[]): void {
    Reflect.apply(simulatedHttp.Server, this, args);
    secureServer(this, args);
  }

  Object.assign(Server.prototype, SECURE_SERVER);

  const request = (...args: any[]): http.ClientRequest => {
    const callback = args.find((each) => typeof each === 'function');
    const [options = {}] = args.filter((each) => typeof each === 'object' && !(each instanceof URL));
    const [url] = args;
    const target = typeof url === 'string' || url instanceof URL ? urlToHttpOptions(new URL(url)) : {};
    return simulatedHttp.request({ ...target, _defaultAgent: module.globalAgent, ...options }, callback);
  };

  const module = {
    Agent: callableClass(Agent),
    /** Programs can replace this agent. */
    globalAgent: new Agent({ keepAlive: true, scheduling: 'lifo', timeout: 5_000 }),
    Server: callableClass(Server, initializeServer),
    createServer: (...args: any[]) => new Server(...args),
    request,
    get: (...args: any[]) => endRequest(request(...args)),
  };
  return module as unknown as typeof https;
}
