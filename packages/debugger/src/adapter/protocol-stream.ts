/** Reads and writes Debug Adapter Protocol messages: a Content-Length header followed by JSON. */
import type { Readable, Writable } from 'node:stream';
import { Framer } from '@barksim/wire';
import type { DebugProtocol } from '@vscode/debugprotocol';

const HEADER = /Content-Length: *(\d+)\r\n(?:[^\r\n]+\r\n)*\r\n/i;

export class ProtocolStream {
  readonly #output: Writable;
  #sequence = 0;
  #progressId: string | undefined;

  constructor(output: Writable) {
    this.#output = output;
  }

  /** Calls `receive` with each request. */
  read(input: Readable, receive: (request: DebugProtocol.Request) => void): void {
    const framer = new Framer(findMessageEnd);
    input.on('data', (bytes: Buffer) => {
      for (const message of framer.split(bytes.toString('latin1'))) {
        const { index, 0: header } = HEADER.exec(message)!;
        const body = Buffer.from(message.slice(index + header.length), 'latin1');
        receive(JSON.parse(body.toString()) as DebugProtocol.Request);
      }
    });
  }

  sendEvent(event: string, body: object = {}): void {
    this.#send({ type: 'event', event, body });
  }

  /** Starts or updates the progress indicator. If `cancellable`, it has a button that sends a `cancel` request. */
  showProgress(message: string, cancellable: boolean): void {
    if (this.#progressId !== undefined)
      return this.sendEvent('progressUpdate', { progressId: this.#progressId, message });
    this.#progressId = `replay-${this.#sequence}`;
    this.sendEvent('progressStart', { progressId: this.#progressId, title: 'barksim', message, cancellable });
  }

  endProgress(): void {
    if (this.#progressId !== undefined) this.sendEvent('progressEnd', { progressId: this.#progressId });
    this.#progressId = undefined;
  }

  respond({ seq, command }: DebugProtocol.Request, body: object = {}): void {
    this.#send({ type: 'response', request_seq: seq, command, success: true, body });
  }

  /** Sends an error response. If `showUser` is set, the editor shows the message as a notification. */
  refuse({ seq, command }: DebugProtocol.Request, message: string, showUser = true): void {
    const error = { id: 1, format: '{text}', variables: { text: message }, showUser };
    this.#send({ type: 'response', request_seq: seq, command, success: false, message, body: { error } });
  }

  #send(message: object): void {
    this.#sequence += 1;
    const text = JSON.stringify({ seq: this.#sequence, ...message });
    this.#output.write(`Content-Length: ${Buffer.byteLength(text)}\r\n\r\n${text}`);
  }
}

function findMessageEnd(bytes: string): number | undefined {
  const header = HEADER.exec(bytes);
  return header === null ? undefined : header.index + header[0].length + Number(header[1]);
}

export function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
