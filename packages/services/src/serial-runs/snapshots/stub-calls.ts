/** The HTTP requests that a stub received, as one table per route. */
import type { IncomingMessage } from 'node:http';
import type { Guest } from '@barksim/processes';
import { graphQlOperation, isWrite, mayBeSuccess } from '@barksim/wire';
import type { IncomingRequest } from '../../watch/incoming-requests.ts';
import { unorderedText } from './fields.ts';
import { cellOfText, type Cell, type DataSource, type Row, type Tables } from './snapshot.ts';

/** The recorded requests for each stub. Only filled in runs that take snapshots. */
export const stubCalls: WeakMap<Guest['machine'], StubCalls> = new WeakMap();

export class StubCalls implements DataSource {
  readonly #calls: { readonly request: IncomingRequest; readonly chunks: Buffer[] }[] = [];

  /** Call this before the body arrives. Headers and bodies aren't available for HTTP/2. */
  add(request: IncomingRequest): void {
    const { message } = request.served;
    this.#calls.push({ request, chunks: message === undefined ? [] : collectBody(message) });
  }

  /** Returns the recorded writes, omitting refused and incomplete requests and repeats of idempotent ones. */
  readTables(): Tables {
    const tables: Record<string, Row[]> = {};
    const identities = new Set<string>();
    for (const { request, chunks } of this.#calls) {
      const { name, route, status, served } = request;
      const [method = '', target = ''] = name.split(' ');
      const body = Buffer.concat(chunks).toString();
      const isAccepted = status === undefined ? served.message?.complete !== false : mayBeSuccess({ status });
      if (!isAccepted || !isWrite(method, graphQlOperation(body))) continue;
      const row = rowOf(target, body, served.message?.headers['content-type']);
      const key = served.message?.headers['idempotency-key'];
      const identity = unorderedText({ name, content: key ?? row });
      if (identities.has(identity)) continue;
      if (key !== undefined || method === 'PUT' || method === 'DELETE') identities.add(identity);
      (tables[route] ??= []).push(row);
    }
    return tables;
  }
}

/** Returns an array that fills as the body arrives. A `data` listener would start the stream too early. */
function collectBody(message: IncomingMessage): Buffer[] {
  const chunks: Buffer[] = [];
  const push = message.push.bind(message);
  message.push = (chunk, encoding) => {
    if (chunk !== null) chunks.push(Buffer.from(chunk));
    return push(chunk, encoding);
  };
  // Node.js skips the rest of an unread body after the response, so the row would depend on packet sizes.
  Object.assign(message, { _dump: () => message.resume() });
  return chunks;
}

function rowOf(target: string, body: string, contentType = ''): Row {
  const [path = '', query] = target.split(/\?(.*)/s);
  const readBody = contentType.includes('x-www-form-urlencoded') ? cellOfForm : cellOfText;
  return { path, ...(query && { query: cellOfForm(query) }), ...(body && { body: readBody(body) }) };
}

function cellOfForm(text: string): Cell {
  const form = new URLSearchParams(text);
  return Object.fromEntries([...form.keys()].map((name) => [name, form.getAll(name).join()]));
}
