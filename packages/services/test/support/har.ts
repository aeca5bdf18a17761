interface Message {
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: unknown;
}

/** Returns a HAR entry. `start` is a method and path, such as `POST /orders`. */
export function entry(start: string, request: Message = {}, reply: Message & { status?: number } = {}): object {
  const [method, target] = start.split(' ');
  const headersOf = ({ headers = {} }: Message) => Object.entries(headers).map(([name, value]) => ({ name, value }));
  const contentOf = ({ body = '' }: Message) => ({ text: typeof body === 'string' ? body : JSON.stringify(body) });
  return {
    request: {
      method,
      url: new URL(target!, 'http://localhost:4000'),
      headers: headersOf(request),
      postData: contentOf(request),
    },
    response: { status: reply.status ?? 200, headers: headersOf(reply), content: contentOf(reply) },
  };
}

export function har(entries: readonly object[], fields: object = {}): string {
  return JSON.stringify({ log: { ...fields, entries } });
}
