/** Finds the assumptions that would rule out a failure, such as ordered messages. */
import { runSeed, ScenarioError, withOrderedMessages, type EventLines, type Scenario } from '@barksim/sim-core';
import { MessageFates } from '../../model/message-fates.ts';
import type { RunModel } from '../../model/run-model.ts';

/** `events` are the ones that lead up to the violation. */
export function describeAssumptions(model: RunModel, events: readonly EventLines[]): readonly string[] {
  const { timeline, nodes } = model;
  const hasDatagrams = events.some(({ header }) => header.kind === 'message' && nodes.isDatagram(header));
  return timeline.scenario.describeAssumptions?.(timeline.plan, () => hasDatagrams && needsReordering(model)) ?? [];
}

function needsReordering(model: RunModel): boolean {
  try {
    return hasOvertaking(model) && passesInOrder(model);
  } catch (error) {
    // A machine that replays a real server's saved replies may not be able to run that server.
    if (model.timeline.serverRecordings !== undefined && error instanceof ScenarioError) return false;
    throw error;
  }
}

function hasOvertaking({ timeline, nodes, violation }: RunModel): boolean {
  const fates = new MessageFates();
  timeline.traceActivityOf(timeline.plan, violation!.atMicros, {
    trace: (line) => fates.add({ header: line, lines: [line] }),
  });
  return fates.overtaken.some((line) => nodes.isDatagram(line));
}

function passesInOrder({ timeline: { scenario, seed, plan, bug } }: RunModel): boolean {
  const build: Scenario['build'] = (...given) => {
    const spec = scenario.build(...given);
    return { ...spec, network: withOrderedMessages(spec.network) };
  };
  return runSeed({ ...scenario, build }, seed, { plan, ...(bug !== undefined && { bug }) }).violations.length === 0;
}
