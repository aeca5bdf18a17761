/** Handles requests from the operator commands. Each one POSTs an operation as JSON and receives its result. */
import { json } from 'node:stream/consumers';
import type { ClientOperation, OperatorOperation } from 'barkfs/nodes';
import { bodyOf, type Exchange } from '../webdav/exchange.ts';
import { HttpError } from '../http-error.ts';
import { isReserved, OWN_DIRECTORY } from '../files/paths.ts';
import { authorize } from '../access/tokens.ts';

export const OPERATOR_PATH = `${OWN_DIRECTORY}/operate`;
const MAX_BODY_BYTES = 16 * 1_024;

/** An operation that an operator can request. `delete` only purges already deleted files, at `/.deleted/<id>`. */
export type OperatorRequest = OperatorOperation | { readonly f: 'undelete' | 'delete'; readonly path: string };

type Fields = Readonly<Record<string, (value: any) => boolean>>;

const FIELDS: Readonly<Record<OperatorRequest['f'], Fields>> = {
  drain: { server: Number.isInteger },
  undrain: { server: Number.isInteger },
  verify: { server: Number.isInteger, isStart: (value) => typeof value === 'boolean' },
  'replace-master': { leaving: Number.isInteger, joining: Number.isInteger },
  report: { subject: (value) => ['damaged-files', 'deleted-files', 'backup'].includes(value) },
  'purge-orphans': {},
  undelete: { path: (value) => typeof value === 'string' && !isReserved(value) },
  delete: { path: (value) => typeof value === 'string' && /^\/\.deleted\/\d+$/.test(value) },
};

export async function serveOperator(exchange: Exchange): Promise<void> {
  const { request, response, grant, files } = exchange;
  authorize(grant, 'operate', '/');
  if (request.method !== 'POST') throw new HttpError(405, 'expected a POST request', { allow: 'POST' });
  const operation = operationOf(await json(bodyOf(exchange, MAX_BODY_BYTES)).catch(() => undefined));
  const run = (): Promise<unknown> => files.run(operation);
  // Run reports one at a time, because the master keeps only one report per gateway.
  const result = await (operation.f === 'report' ? files.turns.run(OPERATOR_PATH, run) : run());
  response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(result));
}

/** Validates a request body and returns its operation, without any unknown fields. */
function operationOf(body: any): ClientOperation {
  if (typeof body?.f !== 'string' || !Object.hasOwn(FIELDS, body.f))
    throw new HttpError(400, `expected a JSON object whose "f" is one of ${Object.keys(FIELDS).join(', ')}`);
  const fields = Object.entries(FIELDS[body.f as OperatorRequest['f']]).map(([name, isValid]) => {
    if (isValid(body[name])) return [name, body[name]];
    throw new HttpError(400, `the ${name} field of ${body.f} is invalid`);
  });
  return { f: body.f, ...Object.fromEntries(fields) };
}
