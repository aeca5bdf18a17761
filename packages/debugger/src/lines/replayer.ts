/**
 * Executes a run up to a stop, and pauses it there in V8's inspector. A later stop continues the same execution. An
 * earlier one starts another execution, from a checkpoint if the run has them.
 */
import type { Timeline } from '@barksim/sim-core';
import type { World } from '@barksim/sim-core/internal';
import { LineError } from './line-types.ts';
import { Pause, Inspector } from './pause.ts';
import { EVENTS_AT_ONCE } from './stop-logger.ts';
import type { StopLog } from './stop-log.ts';
import type { StopTracker } from './stop-tracker.ts';

export interface ReplayClient {
  /** Called in a pause. Returns the stop to go to next, or undefined to end the execution. */
  onPause(pause: Pause): number | undefined;
  /** May throw, to cancel. */
  onEvent(event: number, lastEvent: number): void;
}

export class Replayer {
  readonly #timeline: Timeline;
  readonly #stopLog: StopLog;
  readonly #tracker: StopTracker;
  readonly #inspector = new Inspector();

  constructor(timeline: Timeline, stopLog: StopLog, tracker: StopTracker) {
    this.#timeline = timeline;
    this.#stopLog = stopLog;
    this.#tracker = tracker;
  }

  /** Returns when the client wants a stop that this execution cannot reach. */
  execute(first: number, client: ReplayClient): void {
    const [timeline, stopLog, tracker] = [this.#timeline, this.#stopLog, this.#tracker];
    const eventOf = (stop: number): number => stopLog.eventOf(stop);
    let wanted: number | undefined = first;
    let world: World | undefined;
    let [event, stop] = [-1, 0];
    let failure: unknown;
    const onStop = ({ eventCount }: World, line: number): void => {
      if (eventCount !== event) [event, stop] = [eventCount, stopLog.startOf(eventCount)];
      if (stop++ !== wanted || line !== stopLog.lines.at(wanted)) return;
      const here = wanted;
      tracker.isFrozen = true;
      try {
        this.#inspector.pause((frames) => {
          const pause = new Pause(this.#inspector, world!, here, frames);
          wanted = client.onPause(pause);
          if (wanted === undefined) return;
          const isFar = timeline.checkpointBefore(eventOf(wanted)) > event;
          if (pause.isSpoiled || wanted < here || isFar) wanted = undefined;
        });
      } catch (error) {
        // The program must not get it.
        [failure, wanted] = [error, undefined];
      }
      tracker.isFrozen = false;
    };
    const listenTo = (created: World): void => {
      world = created;
      tracker.listener = { world, onStop: (_call, line) => onStop(created, line) };
    };
    try {
      if (eventOf(first) > 0) listenTo(timeline.worldAt(timeline.hasCheckpoints ? eventOf(first) - 1 : 0));
      world ??= timeline.worldAt(0, (created) => (listenTo(created), () => {}));
      while (wanted !== undefined && world.eventCount < eventOf(wanted)) {
        client.onEvent(world.eventCount, eventOf(wanted));
        timeline.advance(world, Math.min(world.eventCount + EVENTS_AT_ONCE, eventOf(wanted)));
      }
      if (failure !== undefined) throw failure;
      if (wanted === undefined) return;
      throw new LineError(`event ${eventOf(wanted)} runs other lines when it is repeated: check it with --verify`);
    } catch (error) {
      // After side effects, the rest of the event may differ.
      if (wanted === undefined && failure === undefined) return;
      throw error;
    } finally {
      tracker.listener = undefined;
      tracker.current = undefined;
      world?.dispose();
    }
  }
}
