/** Asks a booting server over HTTP whether it is healthy. */
import { MILLISECOND, type Micros } from '@barksim/sim-core';
import type { ServerLink } from '../supervised/server-link.ts';

/** A health check that passes once its endpoint returns status 200. */
export interface HealthCheck {
  readonly port: number;
  readonly path: string;
  /** An additional condition that the response must meet. */
  accepts?(reply: string): boolean;
}

const RETRY_MICROS = 100 * MILLISECOND;

export class HealthProbe {
  readonly #link: ServerLink;
  readonly #check: HealthCheck;
  #hasPassed = false;
  /** When the next request is due, or Infinity while one is in progress. */
  #nextMicros: Micros = -Infinity;

  constructor(link: ServerLink, check: HealthCheck) {
    this.#link = link;
    this.#check = check;
  }

  /** Sends a request if one is due. Returns whether the check has passed. */
  poll(): boolean {
    if (!this.#hasPassed && this.#link.nowMicros >= this.#nextMicros) this.#ask();
    return this.#hasPassed;
  }

  #ask(): void {
    const link = this.#link;
    let reply = '';
    this.#nextMicros = Infinity;
    const receiver = {
      onData: (bytes: string): void => void (reply += bytes),
      onClose: (): void => {
        this.#hasPassed = reply.startsWith('HTTP/1.1 200 ') && (this.#check.accepts?.(reply) ?? true);
        this.#nextMicros = link.nowMicros + RETRY_MICROS;
      },
    };
    const request = `GET ${this.#check.path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`;
    link.send(link.connect(receiver, this.#check.port), request);
  }
}
