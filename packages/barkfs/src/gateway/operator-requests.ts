/** The requests of the operator commands. The body of a POST is one operation as JSON, and the reply is its result. */
import { json } from 'node:stream/consumers';
import type { ClientOperation, OperatorOperation } from 'barkfs/nodes';
import { bodyOf, type Exchange } from '../webdav/exchange.ts';
import { HttpError } from '../http-error.ts';
import { isReserved, OWN_DIRECTORY } from '../files/paths.ts';
import { authorize } from '../access/tokens.ts';

export const OPERATOR_PATH = `${OWN_DIRECTORY}/operate`;
const MAX_BODY_BYTES = 16 * 1_024;

/** `delete` is only for the hidden path of a deleted file. */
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
  if (request.method !== 'POST') throw new HttpError(405, 'expected the method POST', { allow: 'POST' });
  const operation = operationOf(await json(bodyOf(exchange, MAX_BODY_BYTES)).catch(() => undefined));
  const run = (): Promise<unknown> => files.run(operation);
  // The master keeps one report for each gateway.
  const result = await (operation.f === 'report' ? files.turns.run(OPERATOR_PATH, run) : run());
  response.writeHead(200, { 'content-type': 'application/json' }).end(JSON.stringify(result));
}

/** Drops unknown fields. */
function operationOf(body: any): ClientOperation {
  if (typeof body?.f !== 'string' || !Object.hasOwn(FIELDS, body.f))
    throw new HttpError(400, `expected a JSON object whose "f" is one of ${Object.keys(FIELDS).join(', ')}`);
  const fields = Object.entries(FIELDS[body.f as OperatorRequest['f']]).map(([name, isValid]) => {
    if (isValid(body[name])) return [name, body[name]];
    throw new HttpError(400, `the field ${name} of ${body.f} is invalid`);
  });
  return { f: body.f, ...Object.fromEntries(fields) };
}
