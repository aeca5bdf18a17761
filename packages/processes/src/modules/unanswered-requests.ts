/** Finds out whether a process has stopped answering HTTP requests. */
import type { Micros } from '@barksim/sim-core';

export interface UnansweredRequest {
  /** Such as `GET /orders`. */
  readonly name: string;
  readonly receivedMicros: Micros;
}

/** The part of `http.ServerResponse` that tells about its request. Streams of HTTP/2 have one too. */
export interface PendingResponse {
  readonly closed: boolean;
  readonly req: { readonly method?: string | undefined; readonly url?: string | undefined };
}

export class UnansweredRequests {
  readonly #received = new Map<PendingResponse, Micros>();
  #lastAnswerMicros: Micros = -1;
  #slowestAnswerMicros: Micros = 0;

  add(response: PendingResponse, nowMicros: Micros): void {
    this.#received.set(response, nowMicros);
  }

  noteAnswer(response: PendingResponse, nowMicros: Micros): void {
    const tookMicros = nowMicros - (this.#received.get(response) ?? nowMicros);
    this.#slowestAnswerMicros = Math.max(this.#slowestAnswerMicros, tookMicros);
    this.#received.delete(response);
    this.#lastAnswerMicros = nowMicros;
  }

  /**
   * Returns a request from before `untilMicros` whose client still waits. If the client has given up, the request must be
   * from after `fromMicros`, and the process must not have answered any other request since. A request that has
   * waited little longer than the slowest answer took may still get one.
   */
  find(fromMicros: Micros, untilMicros: Micros, nowMicros: Micros): UnansweredRequest | undefined {
    for (const [response, receivedMicros] of this.#received) {
      const isStuck = !response.closed || receivedMicros > Math.max(fromMicros, this.#lastAnswerMicros);
      const { method, url } = response.req;
      const isOverdue = nowMicros - receivedMicros > 1.5 * this.#slowestAnswerMicros;
      if (isStuck && isOverdue && receivedMicros < untilMicros) return { name: `${method} ${url}`, receivedMicros };
    }
    return undefined;
  }
}
