/** Asks a booting server over HTTP whether it is healthy. */
import { MILLISECOND, type Micros } from '@barksim/sim-core';
import type { ServerLink } from '../real/server-link.ts';

/** A server is healthy once this address has status 200. */
export interface HealthCheck {
  readonly port: number;
  readonly path: string;
}

const RETRY_MICROS = 100 * MILLISECOND;

export class HealthProbe {
  readonly #link: ServerLink;
  readonly #check: HealthCheck;
  #reply = '';
  /** Infinite while a request is in progress. */
  #nextMicros: Micros = -Infinity;

  constructor(link: ServerLink, check: HealthCheck) {
    this.#link = link;
    this.#check = check;
  }

  /** Sends a request if one is due. Returns whether the server is healthy. */
  poll(): boolean {
    if (this.#link.nowMicros >= this.#nextMicros) this.#ask();
    return /^HTTP\/1\.\d 200 /.test(this.#reply);
  }

  #ask(): void {
    const link = this.#link;
    this.#reply = '';
    this.#nextMicros = Infinity;
    const receiver = {
      onData: (bytes: string): void => void (this.#reply += bytes),
      onClose: (): void => void (this.#nextMicros = link.nowMicros + RETRY_MICROS),
    };
    const request = `GET ${this.#check.path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`;
    link.send(link.connect(receiver, this.#check.port), request);
  }
}
