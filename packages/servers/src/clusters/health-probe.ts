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

/** Returns a function that sends a request if one is due, and says whether the check has passed. */
export function healthProbe(link: ServerLink, { port, path, accepts }: HealthCheck): () => boolean {
  const request = `GET ${path} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n`;
  let hasPassed = false;
  /** When the next request is due, or Infinity while one is in progress. */
  let nextMicros: Micros = -Infinity;
  return () => {
    if (hasPassed || link.nowMicros < nextMicros) return hasPassed;
    let reply = '';
    nextMicros = Infinity;
    const onClose = (): void => {
      hasPassed = reply.startsWith('HTTP/1.1 200 ') && (accepts?.(reply) ?? true);
      nextMicros = link.nowMicros + RETRY_MICROS;
    };
    link.send(link.connect({ onData: (bytes) => void (reply += bytes), onClose }, port), request);
    return hasPassed;
  };
}
