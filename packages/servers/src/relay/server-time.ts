/** Decides what a real server's clocks read, when its timers fire, and how long its disk syncs take. */
import { databaseLoadOf } from '@barksim/services/internal';
import { MILLISECOND, type Micros, type RandomStream } from '@barksim/sim-core';
import type { ServerClock } from '../supervised/supervisor-messages.ts';
import type { RelayedServer } from './relayed-server.ts';

/** A server's timers may fire late by at most 1/8 of the time since its last input. See `Protocol.timerSlackMicros`. */
const SILENCE_PER_SLACK = 8;

export class ServerTime {
  readonly #server: RelayedServer;
  readonly #syncRandom: RandomStream;
  /**
   * How far the server's clocks are set back while it boots, as if it had started before its node. See
   * `Protocol.headStartMicros`.
   */
  #lagMicros: Micros = 0;
  #lastMicros: Micros = -Infinity;
  /** When the last input other than a timer arrived, or when the boot finished. */
  #lastInputMicros: Micros = 0;
  /**
   * The random duration of the next disk sync. It is redrawn after each sync rather than for each request, so that a
   * check's queries don't consume random numbers and change later sync times.
   */
  #nextSyncMicros: Micros | undefined = undefined;
  /** Whether the current input has started a sync that `slow-commits` delays. */
  #hasSlowSync = false;
  #isStopping = false;

  constructor(server: RelayedServer, syncRandom: RandomStream) {
    this.#server = server;
    this.#syncRandom = syncRandom;
  }

  /** Reads the server's clocks. As in simulated processes, readings are strictly increasing. */
  readClock(hasInstantSyncs: boolean): ServerClock {
    const { host } = this.#server;
    const nowMicros = host.monotonicMicros();
    this.#lastMicros = Math.max(nowMicros - this.#lagMicros, this.#lastMicros + 1);
    this.#nextSyncMicros ??= this.#syncRandom.int(1, this.#server.protocol.maxSyncMicros ?? MILLISECOND);
    return {
      monotonicMicros: this.#lastMicros,
      wallMicros: host.wallMicros() + this.#lastMicros - nowMicros,
      syncMicros: hasInstantSyncs ? 0 : this.#nextSyncMicros + databaseLoadOf(host.probe).extraCommitMicros,
    };
  }

  /** Runs `work` with the server's clocks set back. */
  withLag(lagMicros: Micros, work: () => void): void {
    this.#lagMicros = lagMicros;
    work();
    this.#lagMicros = 0;
  }

  noteSync(): void {
    this.#nextSyncMicros = undefined;
    this.#hasSlowSync ||= databaseLoadOf(this.#server.host.probe).extraCommitMicros > 0;
  }

  countSlowCommit(): void {
    if (this.#hasSlowSync && this.#server.protocol.isServing?.() !== false)
      this.#server.host.probe.sometimes('effect/slow-commits');
    this.#hasSlowSync = false;
  }

  /** Makes timers fire on time from now on, so that a shutdown isn't delayed. */
  noteStop(): void {
    this.#isStopping = true;
  }

  tickIfDue(): void {
    if ((this.#server.link.wakeMicros ?? Infinity) <= this.#server.host.monotonicMicros()) this.#server.link.tick();
  }

  /** Fires overdue timers, so that the server is up to date when it handles an input. */
  endSilence(): void {
    this.#lastInputMicros = this.#server.host.monotonicMicros();
    if (this.#server.protocol.timerSlackMicros !== undefined) this.tickIfDue();
  }

  /** Asks for a tick at the server's next timer, or at `latestMicros` if that is earlier. */
  scheduleTick(latestMicros: Micros = Infinity): void {
    const delayMicros = Math.min(latestMicros, this.#nextTickMicros()) - this.#server.host.monotonicMicros();
    if (delayMicros !== Infinity) this.#server.actions.push({ type: 'tick', delayMicros: Math.max(1, delayMicros) });
  }

  #nextTickMicros(): Micros {
    const nowMicros = this.#server.host.monotonicMicros();
    const shareMicros = Math.floor((nowMicros - this.#lastInputMicros) / SILENCE_PER_SLACK);
    const slackMicros = this.#isStopping ? 0 : Math.min(shareMicros, this.#server.protocol.timerSlackMicros ?? 0);
    return Math.max(this.#server.link.wakeMicros ?? Infinity, nowMicros + slackMicros);
  }
}
