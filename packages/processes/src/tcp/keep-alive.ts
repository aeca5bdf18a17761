/** Decides when an idle connection sends a probe and when it gives up, as Linux does (RFC 9293, section 3.8.4). */
import { SECOND, type Micros } from '@barksim/sim-core';

export interface KeepAliveSettings {
  /** How long the peer must be silent before the first probe is sent. */
  readonly idleMicros: Micros;
  readonly intervalMicros: Micros;
  readonly maxProbes: number;
}

const LINUX_DEFAULTS: KeepAliveSettings = { idleMicros: 7_200 * SECOND, intervalMicros: 75 * SECOND, maxProbes: 9 };

/** Returns the settings that libuv would apply. If no delay is given, it keeps the system defaults. */
export function keepAliveSettings(idleSeconds: number, intervalSeconds = 1, maxProbes = 10): KeepAliveSettings {
  if (!(idleSeconds > 0 && intervalSeconds > 0 && maxProbes > 0)) return LINUX_DEFAULTS;
  return { idleMicros: idleSeconds * SECOND, intervalMicros: intervalSeconds * SECOND, maxProbes };
}

export class KeepAlive {
  /** The probe settings, or undefined while keepalive is off. */
  settings: KeepAliveSettings | undefined = undefined;
  #heardMicros: Micros = 0;
  #unansweredProbes = 0;

  onSegment(nowMicros: Micros): void {
    this.#heardMicros = nowMicros;
    this.#unansweredProbes = 0;
  }

  /** Returns the time until the next keepalive probe, assuming that the peer stays silent. */
  delayMicros(nowMicros: Micros): Micros {
    return Math.max(0, this.#heardMicros + this.settings!.idleMicros - nowMicros);
  }

  /** If a probe has gone unanswered, the total time that the connection waits for its peer. Otherwise 0. */
  get waitMicros(): Micros {
    const { idleMicros, intervalMicros, maxProbes } = this.settings!;
    return this.#unansweredProbes > 1 ? idleMicros + intervalMicros * maxProbes : 0;
  }

  /** Counts a keepalive probe that is about to be sent. Returns false if too many have already gone unanswered. */
  takeProbe(): boolean {
    this.#unansweredProbes += 1;
    return this.#unansweredProbes <= this.settings!.maxProbes;
  }
}
