/** Sends `httpKeyValue` requests with the test process's `node:http`, which is cheaper to simulate than `fetch`. */
import type http from 'node:http';
import { findMachine, type Guest, type ProcessState } from '@barksim/processes';
import { MILLISECOND, type Micros } from '@barksim/sim-core';

export interface HttpRequest {
  readonly method: string;
  readonly member: string;
  readonly port: number;
  readonly path: string;
  readonly body?: { readonly type: string; readonly text: string };
  /** Whether this is a read. Only reads are safe to retry. */
  readonly isRead: boolean;
}

interface HttpResponse {
  readonly status: number;
  readonly body: string;
  /** Set if the server died during the request, and the body has neither a length nor chunked encoding. */
  readonly mayBeCutOff?: boolean;
}

/** `error` is a Node.js error code such as `ECONNREFUSED`, or the reason why a response is unusable. */
export type HttpResult = HttpResponse | { readonly error: string };

/** The keep-alive timeout, the same as in `fetch`. Node.js servers close idle connections a second later. */
const IDLE_MILLIS = 4_000;
const COMPRESSIONS = /\b(gzip|deflate|br|zstd|compress)\b/i;

export class HttpPool {
  readonly #guest: Guest;
  #agent: http.Agent | undefined = undefined;

  constructor(guest: Guest) {
    this.#guest = guest;
  }

  /** Sends a request. Never rejects, and doesn't follow redirects. */
  send(request: HttpRequest, timeoutMicros: Micros): Promise<HttpResult> {
    const process = this.#guest.process as unknown as NodeJS.Process;
    const client = process.getBuiltinModule('node:http');
    const timers = process.getBuiltinModule('node:timers');
    this.#agent ??= new client.Agent({ keepAlive: true, timeout: IDLE_MILLIS });
    const { method, member, port, path, body, isRead } = request;
    const headers = {
      accept: '*/*',
      'accept-encoding': 'identity',
      ...(body && { 'content-type': body.type, 'content-length': Buffer.byteLength(body.text) }),
    };
    const hasDied = this.#watchProcesses(member);
    const sent = client.request({ method, host: member, port, path, headers, agent: this.#agent }).end(body?.text);
    let timer: NodeJS.Timeout;
    return new Promise<HttpResult>((resolve) => {
      let response: http.IncomingMessage | undefined;
      const onTimeout = (): void => {
        resolve({ error: 'ETIMEDOUT' });
        sent.destroy();
      };
      const onError = ({ code, message }: NodeJS.ErrnoException): void => {
        // Stray bytes after a complete response only break its connection.
        if (response?.complete !== true) resolve({ error: code ?? message });
      };
      timer = timers.setTimeout(onTimeout, Math.ceil(timeoutMicros / MILLISECOND));
      sent.on('error', onError).on('response', (received) => {
        response = received;
        let text = '';
        received.setEncoding('utf8').on('error', onError);
        received.on('data', (chunk) => (text += chunk));
        received.on('end', () => resolve(resultOf(received, text, hasDied())));
      });
    }).then((result) => {
      timers.clearTimeout(timer);
      // The server may have closed or corrupted the connection after its last response.
      const mayBeStale =
        sent.reusedSocket && sent.socket!.destroyed && 'error' in result && result.error !== 'ETIMEDOUT';
      return isRead && mayBeStale ? this.send(request, timeoutMicros) : result;
    });
  }

  /** Returns a function that checks whether any of the member's processes has exited since this call. */
  #watchProcesses(member: string): () => boolean {
    const { probe, options } = this.#guest;
    const id = options.hostNames.indexOf(member);
    const state = probe.stateOf(id) as ProcessState | undefined;
    if (state === undefined) return () => true;
    const running = findMachine(state)!.guests.filter((guest) => guest.exitCode === undefined);
    return () => probe.stateOf(id) !== state || running.some((guest) => guest.exitCode !== undefined);
  }
}

function resultOf({ statusCode, headers }: http.IncomingMessage, body: string, hasDied: boolean): HttpResult {
  const { 'content-encoding': encoding = 'identity' } = headers;
  if (body !== '' && COMPRESSIONS.test(encoding)) return { error: `unrequested content-encoding ${encoding}` };
  // Without a known end, the body lasts until the connection closes, which also happens when the server is killed.
  const hasKnownEnd = statusCode === 204 || 'content-length' in headers || 'transfer-encoding' in headers;
  return { status: statusCode!, body, mayBeCutOff: hasDied && !hasKnownEnd };
}
