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
import type { ServerReply, ServerRequest } from '../supervised/supervisor-messages.ts';

/** The shortest thread stall that reports mention. Shorter ones are too frequent. */
const MIN_SHOWN_STALL_MICROS: Micros = 100 * MILLISECOND;

export class ThreadFaults {
  readonly #exchange: Exchange;
  readonly #probe: RuntimeProbe;
  readonly #random: RandomStream;
  /** When the current batch of inputs will be delivered, if one is pending. */
  #wakeMicros: Micros | undefined = undefined;

  constructor(exchange: Exchange, probe: RuntimeProbe, random: RandomStream) {
    this.#exchange = exchange;
    this.#probe = probe;
    this.#random = random;
  }

  exchange(request: ServerRequest): ServerReply {
    const faults = this.#probe.programFaults() as readonly Fault[];
    const batching = faults.find((fault) => fault.kind === 'batched-inputs');
    if (batching !== undefined && (request.operation === 'send' || request.operation === 'datagram')) {
      if (this.#wakeMicros !== undefined) this.#probe.sometimes('effect/batched-inputs');
      this.#wakeMicros ??= request.monotonicMicros + this.#random.int(0, batching.maxMicros);
    }
    if (this.#wakeMicros !== undefined && request.monotonicMicros < this.#wakeMicros)
      return { ...this.#exchange({ ...request, isDeferred: true }), wakeMicros: this.#wakeMicros };
    this.#wakeMicros = undefined;
    const stalling = faults.find((fault) => fault.kind === 'stalled-threads');
    if (stalling === undefined) return this.#exchange(request);
    const reply = this.#exchange({ ...request, stalls: { ppm: stalling.ppm, maxMicros: stalling.maxMicros } });
    for (const { call, micros } of reply.stalls ?? []) {
      this.#probe.sometimes('effect/stalled-threads');
      if (micros >= MIN_SHOWN_STALL_MICROS)
        this.#probe.note(`a thread stalls for ${formatDuration(micros)} before ${call}()`);
    }
    return reply;
  }
}
