/** Limits a server's capacity, for the scenarios that reproduce outages caused by overload. */
import { MILLISECOND } from '@barksim/authoring';
import type { CapacityOptions } from '@barksim/authoring/protocols';

/** Models a single worker that takes `millis` to process each message while the rest wait in a queue. */
export function oneWorker(millis: number): CapacityOptions {
  return {
    workers: 1,
    queueLimit: 5_000,
    dropPolicy: 'newest',
    service: { kind: 'constant', micros: millis * MILLISECOND },
  };
}
