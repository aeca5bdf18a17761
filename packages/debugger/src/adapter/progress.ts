/** Shows an editor the progress of a slow replay. */
import type { ProtocolStream } from './protocol-stream.ts';

export class Progress {
  readonly #stream: ProtocolStream;
  #count = 0;
  #progressId: string | undefined;

  constructor(stream: ProtocolStream) {
    this.#stream = stream;
  }

  /** With `isCancellable`, the editor offers a button that sends the request `cancel`. */
  show(message: string, isCancellable: boolean): void {
    if (this.#progressId !== undefined) {
      this.#stream.sendEvent('progressUpdate', { progressId: this.#progressId, message });
      return;
    }
    this.#count += 1;
    this.#progressId = `replay-${this.#count}`;
    const start = { progressId: this.#progressId, title: 'barksim', message, cancellable: isCancellable };
    this.#stream.sendEvent('progressStart', start);
  }

  end(): void {
    if (this.#progressId !== undefined) this.#stream.sendEvent('progressEnd', { progressId: this.#progressId });
    this.#progressId = undefined;
  }
}
