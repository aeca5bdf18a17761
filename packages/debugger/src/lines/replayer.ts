/**
 * Replays a run up to a given statement and pauses it there in the V8 inspector. Moving forward continues the same
 * replay. Moving backward starts a new replay, from a checkpoint if there is one.
 */
import type { Timeline } from '@barksim/sim-core';
import type { World } from '@barksim/sim-core/internal';
import { LineError } from './line-types.ts';
import { Pause, type Inspector } from './pause.ts';
import { EVENTS_AT_ONCE } from './stop-logger.ts';
import type { StopLog } from './stop-log.ts';
import type { StopTracker } from './stop-tracker.ts';
import type { RunNodes } from '../model/run-nodes.ts';

export interface LoggedRun {
  readonly timeline: Timeline;
  readonly stopLog: StopLog;
  readonly tracker: StopTracker;
  readonly inspector: Inspector;
  readonly nodes: RunNodes;
}

export interface ReplayClient {
  /** Called while paused. Returns the index of the next statement to pause at, or undefined to end the replay. */
  onPause(pause: Pause): number | undefined;
  /** Reports progress. Throw from it to cancel the replay. */
  onEvent(event: number, lastEvent: number): void;
}

/**
 * Replays the run, pausing at statement `first` and then wherever `client` asks. Returns when the client is done or
 * needs a new replay, for example to go back to an earlier statement.
 */
export function replayTo(
  { timeline, stopLog, tracker, inspector }: LoggedRun,
  first: number,
  client: ReplayClient,
): void {
  const eventOf = (stop: number): number => stopLog.eventOf(stop);
  let wanted: number | undefined = first;
  let world: World | undefined;
  let event = -1;
  let stop = 0;
  let failure: unknown;
  const onStop = ({ eventCount }: World, line: number): void => {
    if (eventCount !== event) {
      event = eventCount;
      stop = stopLog.startOf(eventCount);
    }
    if (stop++ !== wanted || line !== stopLog.lines.at(wanted)) return;
    const here = wanted;
    tracker.isFrozen = true;
    try {
      inspector.pause((frames) => {
        const pause = new Pause(inspector, world!, here, frames);
        wanted = client.onPause(pause);
        if (wanted === undefined) return;
        const isFar = timeline.checkpointBefore(eventOf(wanted)) > event;
        if (pause.isSpoiled || wanted < here || isFar) wanted = undefined;
      });
    } catch (error) {
      // Rethrow it later, so that the program being debugged can't catch it.
      failure = error;
      wanted = undefined;
    }
    tracker.isFrozen = false;
  };
  const listenTo = (created: World): void => {
    world = created;
    tracker.listener = { world, onStop: (_call, line) => onStop(created, line) };
  };
  try {
    if (eventOf(first) > 0) listenTo(timeline.worldAt(timeline.hasCheckpoints ? eventOf(first) - 1 : 0));
    world ??= timeline.worldAt(0, (created) => {
      listenTo(created);
      return () => {};
    });
    while (wanted !== undefined && world.eventCount < eventOf(wanted)) {
      client.onEvent(world.eventCount, eventOf(wanted));
      timeline.advance(world, Math.min(world.eventCount + EVENTS_AT_ONCE, eventOf(wanted)));
    }
    if (failure !== undefined) throw failure;
    if (wanted === undefined) return;
    throw new LineError(`event ${eventOf(wanted)} ran different lines on replay: check the run with --verify`);
  } catch (error) {
    // Ignore errors in an abandoned replay, because an expression's side effects can make it diverge.
    if (wanted === undefined && failure === undefined) return;
    throw error;
  } finally {
    tracker.listener = undefined;
    tracker.current = undefined;
    world?.dispose();
  }
}
