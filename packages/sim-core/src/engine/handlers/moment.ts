/** Describes which handler is running, for error messages. */
import { MESSAGE, TIMER } from '../../events/event-kind.ts';
import { callSite } from '../../guards/call-site.ts';
import { removeLeftoverGuards } from '../../guards/guards.ts';
import { takePromise } from '../../guards/promise-watch.ts';
import type { Typed } from '../../values/ids.ts';
import { formatMicros } from '../../values/time.ts';
import { ContractError } from '../../validation/contract-error.ts';
import type { SimNode } from '../node/sim-node.ts';
import type { World } from '../world.ts';

/** The node whose handler is running. Undefined for events without a node, such as faults. */
export function runningNode({ nodes, bootingNode, queue }: World): SimNode | undefined {
  return nodes[bootingNode >= 0 ? bootingNode : queue.node];
}

/**
 * Returns text such as `in n2's handler for 'vote' from n1, event 14 at 0.000212s`. Returns undefined if no
 * handler is running.
 */
function describeMoment(world: World): string | undefined {
  const { queue } = world;
  const at = `event ${world.eventCount} at ${formatMicros(world.nowMicros)}`;
  const node = runningNode(world);
  if (node === undefined) return undefined;
  if (world.bootingNode >= 0) return `in ${node.name}'s start handler, ${at}`;
  // Use the queued type code, because the handler may have mutated its message.
  const type =
    queue.kind === MESSAGE ? world.codes.messageNames[queue.code] : (world.handled as Typed | undefined)?.type;
  if (queue.kind === MESSAGE)
    return `in ${node.name}'s handler for '${type}' from ${(world.nodes[queue.source] as SimNode).name}, ${at}`;
  return `in ${node.name}'s timer handler${queue.kind === TIMER ? ` for '${type}'` : ''}, ${at}`;
}

/** Describes what a slow run is doing, including any overdue check that it is still waiting for. */
function describeLongRun(world: World): string | undefined {
  const moment = world.isInHandler ? describeMoment(world) : undefined;
  const { awaited } = world.overtime;
  if (awaited === undefined) return moment;
  const waiting = `still waiting for ${awaited} to hold. If the run is just slow, raise its time limit`;
  return moment === undefined ? waiting : `${moment}, ${waiting}`;
}

let watched: World | undefined;

// The fuzzer calls this through the inspector if a run does not end.
// oxlint-disable-next-line eslint/no-restricted-globals -- defines a global without reading any
Object.defineProperty(globalThis, Symbol.for('barksim.runningHandler'), {
  value: () => watched && describeLongRun(watched),
  configurable: true,
});

/** Runs `body`, which executes the world's events, and lets other threads ask which handler is running. */
export function watchHandlers<Result>(world: World, body: () => Result): Result {
  const outer = watched;
  watched = world;
  try {
    return body();
  } finally {
    watched = outer;
  }
}

/** Cleans up after a forcibly terminated run, since termination skips all `finally` blocks. */
export function endTerminatedRun(): void {
  const world = watched;
  watched = undefined;
  removeLeftoverGuards();
  world?.dispose();
}

/** Throws ContractError if a handler created a promise during a strict run. */
export function refusePromises(world: World): void {
  const stack = takePromise();
  if (stack === undefined) return;
  throw new ContractError(
    withMoment(world, 'a handler created a promise: handlers must be synchronous, so remove async and await', stack),
  );
}

/** Prefixes an error message with the running handler, and with the file and line if the stack contains them. */
export function withMoment(world: World, message: string, stack: string | undefined): string {
  const moment = describeMoment(world);
  const site = callSite(stack);
  const where = [moment, site === undefined ? undefined : `at ${site}`].filter((part) => part !== undefined).join(', ');
  return where === '' ? message : `${where}: ${message}`;
}
