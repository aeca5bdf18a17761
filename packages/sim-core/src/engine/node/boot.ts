/** Formats new disks and boots nodes. */
import { ContractError } from '../../validation/contract-error.ts';
import { RESTART } from '../../events/event-kind.ts';
import { refusePromises } from '../handlers/moment.ts';
import { ExitSignal, findProgramEnd, type ProgramEnd } from '../handlers/exit-signal.ts';
import { endProgram, stopProgram } from './node-life.ts';
import type { SimNode } from './sim-node.ts';
import type { World } from '../world.ts';

/** How many boots follow each other without a delay after a fault in the first, in case one cleans up and exits. */
const MAX_INSTANT_BOOTS = 4;

/** Runs the program's `format`. Its writes are durable immediately and take no virtual time. */
export function format({ program, disk, id, options }: SimNode, world: World): void {
  if (program.format === undefined) return;
  world.isInHandler = true;
  program.format(disk, id, options);
  world.isInHandler = false;
  disk.makeAllDurable();
}

/** Boots a node, for the first time or after an outage. Throws ContractError if `start` returns a promise. */
export function boot(node: SimNode, world: World): void {
  node.bootCount += 1;
  node.bootMicros = world.nowMicros;
  if (!node.hasPower && node.clock.resetsAtBoot) {
    node.clock.resetMonotonic(world.nowMicros);
    world.results.tally.sometimes('effect/clock-reset');
  }
  node.hasPower = true;
  world.tracer?.within('boot', { node: node.name, ...(node.bootCount === 1 && { type: 'first' }) });
  world.aliasDetector?.sealOptions(node);
  world.isInHandler = true;
  world.bootingNode = node.id;
  const { calls } = world.faults;
  const hitCount = calls.affectedCalls.length;
  let state: unknown;
  let end: ProgramEnd | undefined;
  try {
    state = node.program.start(node.host, node.options);
    calls.throwIfStopped();
  } catch (thrown) {
    const error = calls.takeStop() ?? thrown;
    end = findProgramEnd(error);
    if (end === undefined) throw error;
  }
  if (Object.prototype.toString.call(state) === '[object Promise]') {
    throw new ContractError(
      `the start handler of ${node.name} (${node.program.kind}) returned a promise: ` +
        'expected the state; handlers must be synchronous',
    );
  }
  if (end === undefined && world.strict) refusePromises(world);
  world.isInHandler = false;
  world.bootingNode = -1;
  if (end !== undefined) {
    const isHit = calls.affectedCalls.length > hitCount;
    const isRecovering = node.bootCount > 1 && node.bootCount < MAX_INSTANT_BOOTS && world.faults.delaysBoot(node);
    const mayRetry = isRecovering && (!(end instanceof ExitSignal) || node.restartsAfter(end.code));
    if (node.state !== undefined || !(isHit || mayRetry)) return endProgram(node, world, end);
    // Checks expect every node to have a state, so after a fault in the first `start`, the next one can't wait.
    stopProgram(node, world, end);
    world.queue.push(world.nowMicros, 0, RESTART, node.id, 0, 0, 0, undefined);
    return;
  }
  node.state = state;
  node.isInterrupted = false;
  world.aliasDetector?.scanState(node);
  world.observer?.onBoot?.(node.id);
  world.adversary?.onBoot(node.id);
}
