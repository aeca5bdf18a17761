/**
 * Learns when the programs' long timers fire. Most runs end earlier, so faults would otherwise never hit the work that
 * those timers start.
 */
import type { LongTimers } from '@barksim/authoring/internal';
import type { Timeout } from '@barksim/processes';
import { HOUR, SECOND, type Micros } from '@barksim/sim-core';
import type { OpenRun } from '@barksim/sim-core/internal';

/** Timers shorter than this aren't tracked, because they usually fire during a run's faults anyway. */
const SHORTEST_MICROS: Micros = 5 * SECOND;
/** The longest that a run waits for a timer to fire. It is long enough for hourly timers. */
const LONGEST_MICROS: Micros = 2 * HOUR;
const AFFORDABLE_EVENTS = 10_000;
/** Limits the time and events spent measuring how many events the system generates while idle. */
const SAMPLE = { micros: 20 * SECOND, events: 300 };

type Work = Pick<OpenRun, 'nowMicros' | 'events' | 'extraWork'>;

export function workSoFar({ nowMicros, events, extraWork }: OpenRun): Work {
  return { nowMicros, events, extraWork };
}

export class LongTimerWatch {
  readonly #timers: { readonly site: string; readonly timer: Timeout; readonly dueMicros: Micros }[] = [];

  add(site: string, timer: Timeout, nowMicros: Micros): void {
    if (timer.delayMicros >= SHORTEST_MICROS)
      this.#timers.push({ site, timer, dueMicros: nowMicros + timer.delayMicros });
  }

  /**
   * Returns when the long timers are due, and which are too far off to wait for. Call this after the test has finished.
   *
   * Advances the run briefly to measure the cost of simulating idle time. If `hasBusyServers` is set, that cost
   * includes the real servers' background work. `idleStart` makes the idle time since then count toward the sample.
   */
  conclude(run: OpenRun, fromMicros: Micros, hasBusyServers: boolean, idleStart = workSoFar(run)): LongTimers {
    const { nowMicros, events, extraWork } = idleStart;
    const isFull = (): boolean => run.events >= events + SAMPLE.events;
    if (!isFull()) run.runUntil(nowMicros + SAMPLE.micros, isFull);
    const work = run.events - events + (hasBusyServers ? run.extraWork - extraWork : 0);
    const microsPerEvent = (isFull() ? run.nowMicros - nowMicros : SAMPLE.micros) / Math.max(1, work);
    const affordableMicros = Math.min(Math.round(AFFORDABLE_EVENTS * microsPerEvent), LONGEST_MICROS);
    const firsts = new Map<string, { readonly site: string; readonly due: Micros }>();
    for (const { site, timer, dueMicros } of this.#timers) {
      const key = `${site} ${timer.delayMicros}`;
      const isTimeout = timer.run === null || timer.isOfSignal;
      if (!isTimeout && !firsts.has(key)) firsts.set(key, { site, due: dueMicros - fromMicros });
    }
    const timers = [...firsts.values()].sort((left, right) => left.due - right.due);
    return {
      dueMicros: timers.flatMap(({ due }) => (due > 0 && due <= affordableMicros ? due : [])),
      unreached: [...new Set(timers.flatMap(({ site, due }) => (due > affordableMicros ? site : [])))],
      affordableMicros,
    };
  }
}
