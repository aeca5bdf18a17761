/** Applies the `stalled-threads` and `batched-inputs` faults during one boot of a server. */
import {
  formatDuration,
  MILLISECOND,
  type Fault,
  type Micros,
  type RandomStream,
  type RuntimeProbe,
} from '@barksim/sim-core';
import type { Exchange } from '../supervised/server-link.ts';

/** The shortest thread stall that reports mention. Shorter ones are too frequent. */
const MIN_SHOWN_STALL_MICROS: Micros = 100 * MILLISECOND;

export function withThreadFaults(exchange: Exchange, probe: RuntimeProbe, random: RandomStream): Exchange {
  /** When the current batch of inputs will be delivered, if one is pending. */
  let wakeMicros: Micros | undefined;
  return (request) => {
    const faults = probe.programFaults() as readonly Fault[];
    const batching = faults.find((fault) => fault.kind === 'batched-inputs');
    if (batching !== undefined && (request.operation === 'send' || request.operation === 'datagram')) {
      if (wakeMicros !== undefined) probe.sometimes('effect/batched-inputs');
      wakeMicros ??= request.monotonicMicros + random.int(0, batching.maxMicros);
    }
    if (wakeMicros !== undefined && request.monotonicMicros < wakeMicros)
      return { ...exchange({ ...request, isDeferred: true }), wakeMicros };
    wakeMicros = undefined;
    const stalling = faults.find((fault) => fault.kind === 'stalled-threads');
    if (stalling === undefined) return exchange(request);
    const reply = exchange({ ...request, stalls: { ppm: stalling.ppm, maxMicros: stalling.maxMicros } });
    for (const { call, micros } of reply.stalls ?? []) {
      probe.sometimes('effect/stalled-threads');
      if (micros >= MIN_SHOWN_STALL_MICROS)
        probe.note(`a thread stalls for ${formatDuration(micros)} before ${call}()`);
    }
    return reply;
  };
}
