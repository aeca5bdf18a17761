/** Talks to the debug adapter like an editor, and keeps a transcript. */
import { PassThrough, type Readable, type Writable } from 'node:stream';
import { callFromEventLoop } from '@barksim/sim-core';
import { startDebugAdapter, type DebugTarget } from '../../src/index.ts';

interface Message {
  readonly type: 'response' | 'event';
  readonly request_seq?: number;
  readonly success?: boolean;
  readonly event?: string;
  readonly message?: string;
  readonly body: any;
}

export class Editor {
  readonly transcript: string[] = [];
  /** Resolves when the adapter ends. */
  readonly ended: Promise<unknown>;
  readonly #input = new PassThrough();
  readonly #received: Message[] = [];
  #sequence = 0;
  #wake = (): void => {};

  /** Starts an adapter for a target, or connects to a running `barksim debug --dap`. */
  constructor(adapter: DebugTarget | { stdin: Writable; stdout: Readable; ended: Promise<unknown> }) {
    const output = new PassThrough();
    let unread = Buffer.alloc(0);
    output.on('data', (bytes: Buffer) => {
      unread = Buffer.concat([unread, bytes]);
      for (;;) {
        const [header = '', length] = /^Content-Length: (\d+)\r\n\r\n/.exec(String(unread)) ?? [];
        const end = header.length + Number(length);
        if (!(end <= unread.length)) return this.#wake();
        this.#received.push(JSON.parse(unread.toString('utf8', header.length, end)) as Message);
        unread = unread.subarray(end);
      }
    });
    if ('stdin' in adapter) {
      this.#input.pipe(adapter.stdin);
      adapter.stdout.pipe(output);
      this.ended = adapter.ended;
    } else this.ended = startDebugAdapter({ input: this.#input, output, findTarget: async () => adapter });
  }

  /** Sends a request and returns the response body. */
  async request(command: string, args: object = {}): Promise<any> {
    this.#sequence += 1;
    const seq = this.#sequence;
    const text = JSON.stringify({ seq, type: 'request', command, arguments: args });
    const bytes = Buffer.from(`Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`);
    // Messages can arrive in pieces.
    this.#input.write(bytes.subarray(0, 30));
    await callFromEventLoop(() => this.#input.write(bytes.subarray(30)));
    const response = await this.#next((message) => message.request_seq === seq);
    const result = response.success === true ? response.body : `refused: ${response.message}`;
    this.transcript.push(`${command} ${JSON.stringify(args)}`, ...indent(result));
    return response.body;
  }

  async event(name: string): Promise<any> {
    const { body } = await this.#next(({ event }) => event === name);
    this.transcript.push(`event ${name}`, ...indent(body));
    return body;
  }

  async #next(accepts: (message: Message) => boolean): Promise<Message> {
    for (;;) {
      const position = this.#received.findIndex(accepts);
      if (position >= 0) return this.#received.splice(position, 1)[0] as Message;
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }
}

/** Formats a value with one line per field or list item. */
function indent(value: unknown): string[] {
  if (typeof value !== 'object' || value === null) return [`  ${String(value)}`];
  return Object.entries(value).flatMap(([name, field]) =>
    Array.isArray(field)
      ? [`  ${name}:`, ...field.map((item) => `    ${JSON.stringify(item)}`)]
      : [`  ${name}: ${JSON.stringify(field)}`],
  );
}
