/** Identifies the code that a node runs in an event: the handler and, if it threw, the line. */
import { NO_EXCEPTION, type Focus, type SourcePlace } from '@barksim/sim-core';
import { findBuiltInSource, listFrames } from '@barksim/sim-core/built-in-sources';
import { findSteps } from './find-calls.ts';
import type { Narration } from './narration.ts';
import type { ReplayedEvent } from './replayed-events.ts';
import type { RunModel } from './run-model.ts';

export function focusOn(model: RunModel, narration: Narration, eventIndex: number, node: string): Focus {
  const { violation, exception } = model.timeline;
  const event = narration.eventAt(eventIndex);
  const handler = event && narration.ending.mask(nameHandler(model, event, node));
  const hasThrown = violation?.property === NO_EXCEPTION && violation.eventIndex === eventIndex;
  const place = hasThrown ? placeOfException(exception) : undefined;
  return { eventIndex, node, ...(handler && { handler }), ...(place && { place }) };
}

function nameHandler(model: RunModel, event: ReplayedEvent, node: string): string | undefined {
  const { nodes } = model;
  const { header, changes } = event;
  const boot = changes.find((change) => change.node === node && change.hasBooted);
  if (boot !== undefined) return boot.before === undefined ? 'a boot' : 'a restart';
  if (header.node !== node) return undefined;
  if (nodes.isStateMachine(node)) {
    if (header.kind === 'sync') return 'a finished sync';
    return header.kind === 'timer' ? `the ${header.type} timer` : header.type;
  }
  const call = nameHandledCall(model, event.index, node);
  if (call !== undefined || nodes.isRoutineEvent(header)) return call;
  if (header.kind === 'message') {
    const name = nodes.nameMessage(header);
    // A packet's type, such as `udp`, doesn't identify a handler.
    return name === header.type && nodes.narratorOf(node).piece !== undefined ? undefined : name;
  }
  return header.kind === 'timer' && !nodes.blackBoxes.includes(node) ? 'a timer' : undefined;
}

/** Describes the request that a process is handling, or else the reply that it just received. */
function nameHandledCall({ activity }: RunModel, eventIndex: number, node: string): string | undefined {
  const steps = findSteps(activity, eventIndex);
  const own = steps.filter(({ call }) => call.node === node);
  const request =
    activity.calls.find(({ id }) => own.some(({ call }) => call.parent === id)) ??
    steps.find(({ call, phase }) => phase === 'arrival' && call.target === node)?.call;
  const ended = own.find(({ phase }) => phase === 'end')?.call;
  return request?.title ?? (ended && `the result of ${ended.title}`);
}

/** Returns the innermost stack frame in user code or in a built-in node. Always undefined in a browser. */
export function placeOfException(exception: unknown): SourcePlace | undefined {
  for (const { file, line, isUserCode } of listFrames(exception)) {
    const path = process.getBuiltinModule('node:path');
    const own = isUserCode ? file : findBuiltInSource(file);
    if (own !== undefined) return { file: path.relative('', own).replaceAll(path.sep, '/'), line };
  }
  return undefined;
}
