/** Combines the events from all recorded processes into request/response pairs. */
import fs from 'node:fs';
import { wallMillis } from '@barksim/servers/internal';
import type { Header, RecorderEvent, RequestStart, Timed } from './events.ts';

export interface Exchange extends Timed<RequestStart> {
  /** The id of the recorded Node.js process that sent the request. Undefined for any other client. */
  readonly clientPid: number | undefined;
  /** The request handler that sent this request, if any. */
  readonly caller?: string | undefined;
  readonly bodies: Readonly<Record<'request-body' | 'response-body', Buffer[]>>;
  readonly response: Timed<{ readonly status: number; readonly headers: readonly Header[] }>;
  changedFiles?: readonly string[];
}

export interface Traffic {
  /** The requests that the service responded to, ordered by start time. */
  readonly exchanges: readonly Exchange[];
  /** Requests to other servers, such as mocks. */
  readonly others: readonly RequestStart[];
  readonly unanswered: readonly RequestStart[];
}

type OpenExchange = Omit<Exchange, 'response'> & { response?: Exchange['response'] };

/**
 * Reads the recorded requests and separates those sent to the service from those sent to mocks. The service is the
 * server on `servicePort`. If that port received no requests, servers that another server called count as mocks, and
 * the rest count as the service.
 */
export function readTraffic(eventsFile: string, servicePort: number | undefined): Traffic {
  const all = joinEvents(readEvents(eventsFile));
  const handlersOf = (isWanted: (each: OpenExchange) => boolean): Set<string> =>
    new Set(all.filter(isWanted).map(({ handler }) => handler));
  const atPort = handlersOf(({ port }) => port !== undefined && port === servicePort);
  const called = handlersOf(({ caller, handler }) => caller !== undefined && caller !== handler);
  const isToService = ({ handler }: OpenExchange): boolean =>
    atPort.size > 0 ? atPort.has(handler) : !called.has(handler);
  // Skip calls from the service to itself, such as Next.js following a redirect. It will repeat them in a simulation.
  const own = all.filter((each) => isToService(each) && each.caller !== each.handler);
  return {
    exchanges: own.filter((each): each is Exchange => each.response !== undefined),
    others: all.filter((each) => !isToService(each)),
    unanswered: own.filter(({ response }) => response === undefined),
  };
}

function readEvents(file: string): Timed<RecorderEvent>[] {
  const lines = fs.readFileSync(file, 'utf8').split('\n').slice(0, -1);
  // A pause between the two clock readings makes the offset too small, so take the largest of three samples.
  const offsetMillis = Math.max(...[1, 2, 3].map(() => wallMillis() - Number(process.hrtime.bigint()) / 1e6));
  return lines.map((line) => JSON.parse(line)).map((event) => ({ ...event, atMillis: event.atMillis + offsetMillis }));
}

function joinEvents(events: readonly Timed<RecorderEvent>[]): OpenExchange[] {
  const exchanges = new Map<string, OpenExchange>();
  const connections = new Map<string, { pid: number; caller: string | undefined }>();
  for (const event of events) {
    if (event.kind === 'connect') {
      connections.set(`${event.clientPort} ${event.port}`, event);
    } else if (event.kind === 'request') {
      const connection = connections.get(`${event.clientPort} ${event.port}`);
      const clientPid = event.port === undefined ? event.pid : connection?.pid;
      const bodies = { 'request-body': [], 'response-body': [] };
      exchanges.set(event.id, { ...event, clientPid, caller: connection?.caller, bodies });
    } else if (event.kind === 'response') {
      exchanges.get(event.id)!.response = event;
    } else if (event.kind === 'changed-files') {
      exchanges.get(event.id)!.changedFiles = event.files;
    } else {
      exchanges.get(event.id)!.bodies[event.kind].push(Buffer.from(event.base64, 'base64'));
    }
  }
  return [...exchanges.values()].sort((left, right) => left.atMillis - right.atMillis);
}

/** Whether a test wrote a row outside any request handler, and early enough for a later request to see it. */
export function isDirectWrite(exchanges: readonly Exchange[], { pid, atMillis }: Timed<{ pid: number }>): boolean {
  if (atMillis > exchanges.at(-1)!.atMillis || isOnlyService(exchanges, pid)) return false;
  return !exchanges.some((each) => each.pid === pid && each.atMillis <= atMillis && atMillis <= each.response.atMillis);
}

/** Whether a process only serves requests. If so, it isn't a test, and will redo its own writes in a simulation. */
function isOnlyService(exchanges: readonly Exchange[], pid: number): boolean {
  return exchanges.some((each) => each.pid === pid) && !exchanges.some(({ clientPid }) => clientPid === pid);
}
