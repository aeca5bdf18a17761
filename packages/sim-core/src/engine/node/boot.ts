/** Formats new disks and boots nodes. */
import { ContractError } from '../../validation/contract-error.ts';
import { runUnlessCrashed } from './crash-points.ts';
import { refusePromises } from '../handlers/moment.ts';
import { isProgramEnd } from '../handlers/exit-signal.ts';
import { endProgram } from './node-life.ts';
import type { SimNode } from './sim-node.ts';
import type { World } from '../world.ts';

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
  node.hasPower = true;
  world.tracer?.within('boot', { node: node.name });
  world.aliasDetector?.sealOptions(node);
  world.isInHandler = true;
  world.bootingNode = node.id;
  const booted = bootProgram(node, world);
  if (booted === undefined) {
    world.isInHandler = false;
    world.bootingNode = -1;
    return;
  }
  const { state } = booted;
  if (Object.prototype.toString.call(state) === '[object Promise]') {
    throw new ContractError(
      `the start handler of ${node.name} (${node.program.kind}) returned a promise: ` +
        'expected the state; handlers must be synchronous',
    );
  }
  if (world.strict) refusePromises(world);
  world.isInHandler = false;
  world.bootingNode = -1;
  node.state = state;
  world.aliasDetector?.scanState(node);
  world.observer?.onBoot?.(node.id);
  world.adversary?.onBoot(node.id);
}

/** Returns the new state, or undefined if the node crashed or the program ended. */
function bootProgram(node: SimNode, world: World): { readonly state: unknown } | undefined {
  let state: unknown;
  try {
    const isUp = runUnlessCrashed(node, world, () => (state = node.program.start(node.programHost, node.options)));
    return isUp ? { state } : undefined;
  } catch (error) {
    if (!isProgramEnd(error)) throw error;
    world.isInHandler = false;
    world.bootingNode = -1;
    endProgram(node, world, error);
    return undefined;
  }
}
