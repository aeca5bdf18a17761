/** Replaces the supervisor and its program with a function, so quick tests don't need a compiler or a server. */
import { onTestFinished, vi } from 'vitest';
import type { Installation } from '../../src/supervised/installation.ts';
import type { Launch, ServerSetup } from '../../src/supervised/launch.ts';
import { ServerLink, type LinkOptions } from '../../src/supervised/server-link.ts';
import * as supervised from '../../src/supervised/supervised-server.ts';
import type { ServerReply, ServerRequest } from '../../src/supervised/supervisor-messages.ts';

export type Script = (request: ServerRequest) => Partial<ServerReply>;

export const INSTALLATION: Installation = { name: 'Scripted 1.0', major: 1, binary: '/none', identity: '' };
export const QUIET: ServerReply = { outputs: [], wakeMicros: null };

export function output(connection: number, bytes: string, isClosed = false): Partial<ServerReply> {
  return { outputs: [{ connection, bytes, isClosed }] };
}

/** Returns a script that replies to each input immediately, unless `answer` returns undefined. */
export function answering(answer: (bytes: string) => string | undefined): Script {
  return ({ operation, connection, bytes }) => (operation === 'send' ? output(connection!, answer(bytes!) ?? '') : {});
}

/** Returns a link to a booted server, and the requests that the server gets after its boot. */
export function scriptedLink(script: Script = () => ({}), options: Partial<LinkOptions> = {}) {
  const requests: ServerRequest[] = [];
  const link = new ServerLink({
    exchange(request) {
      requests.push(request);
      return { ...QUIET, ...script(request) };
    },
    readClock: () => ({ monotonicMicros: 0, wallMicros: 0, syncMicros: 0 }),
    identity: { name: 'db', addresses: { db: '10.0.0.1' } },
    port: 80,
    ...options,
  });
  link.boot(0);
  requests.length = 0;
  return { link, requests };
}

let setupCount = 0;

/** Makes new servers run a script for the rest of the test. Returns a setup that is isolated from other tests. */
export function scriptedSetup(createScript: (launch: Launch) => Script, port = 80): ServerSetup {
  const spy = vi.spyOn(supervised, 'SupervisedServer').mockImplementation(function (launch) {
    let script = createScript(launch);
    const fail = (problem: string): never => {
      throw new Error(problem);
    };
    const server: Partial<supervised.SupervisedServer> = {
      isUsable: true,
      history: 0,
      readFiles: new Set(),
      exchange: (request) => ({ ...QUIET, ...script(request) }),
      reset: () => void (script = createScript(launch)),
      captureImage: () => new Map(),
      close() {},
      closeAndWait() {},
      fail,
      failToStart: fail,
    };
    return server as supervised.SupervisedServer;
  });
  onTestFinished(() => spy.mockRestore());
  setupCount += 1;
  return {
    digest: `scripted ${setupCount}`,
    prepare: () => ({ launch: { installation: INSTALLATION, args: [], port }, image: new Map() }),
  };
}
