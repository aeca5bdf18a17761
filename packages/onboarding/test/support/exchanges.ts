import type { Header } from '../../src/record/events.ts';
import type { Exchange } from '../../src/record/exchanges.ts';

export interface Message {
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string | Buffer;
}

/** Returns a request from process 1 to itself, with a 201 response after 10 ms. */
export function exchangeOf(
  request: Message & Partial<Omit<Exchange, 'headers'>> = {},
  response: Message = {},
): Exchange {
  const { body = '', atMillis = 0, ...fields } = request;
  return {
    kind: 'request',
    id: '1',
    pid: 1,
    clientPid: 1,
    handler: 'shop',
    port: 80,
    clientPort: 50_000,
    method: 'POST',
    url: 'http://shop/orders',
    ...fields,
    atMillis,
    headers: headersOf(request),
    bodies: { 'request-body': [Buffer.from(body)], 'response-body': [Buffer.from(response.body ?? '')] },
    response: { status: 201, headers: headersOf(response), atMillis: atMillis + 10 },
  };
}

function headersOf({ headers = {} }: Message): Header[] {
  return Object.entries(headers).map(([name, value]) => ({ name, value }));
}
