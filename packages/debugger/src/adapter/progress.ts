/** Reports the progress of a slow replay to the editor. */
import type { ProtocolStream } from './protocol-stream.ts';

export class Progress {
  readonly #stream: ProtocolStream;
  #count = 0;
  #progressId: string | undefined;

  constructor(stream: ProtocolStream) {
    this.#stream = stream;
  }

  /** Starts or updates the progress indicator. `isCancellable` adds a button that sends a `cancel` request. */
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
