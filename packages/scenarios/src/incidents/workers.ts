/** The capacity of a service, for incidents of overload. */
import { MILLISECOND } from '@barksim/authoring';
import type { CapacityOptions } from '@barksim/authoring/protocols';

/** One worker that needs this long for each message. The other messages wait in a queue. */
export function oneWorker(millis: number): CapacityOptions {
  return {
    workers: 1,
    queueLimit: 5_000,
    dropPolicy: 'newest',
    service: { kind: 'constant', micros: millis * MILLISECOND },
  };
}
