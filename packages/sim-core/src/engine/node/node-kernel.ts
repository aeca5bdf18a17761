/** The part of a node's operating system that outlives its program. Not saved, since only processes use it. */
import type { Kernel } from '../../contract/runtime-probe.ts';
import { KERNEL } from '../../events/event-kind.ts';
import type { TimerId } from '../../values/ids.ts';
import type { Micros } from '../../values/time.ts';
import type { World } from '../world.ts';
import type { SimNode } from './sim-node.ts';

export class NodeKernel implements Kernel {
  memory: unknown = undefined;
  readonly #world: Pick<World, 'queue' | 'nowMicros'>;
  readonly #node: Pick<SimNode, 'id' | 'clock'>;
  readonly #timers = new Map<TimerId, () => void>();
  #lastTimer = 0;

  constructor(world: Pick<World, 'queue' | 'nowMicros'>, node: Pick<SimNode, 'id' | 'clock'>) {
    this.#world = world;
    this.#node = node;
  }

  after(delay: Micros, callBack: () => void): TimerId {
    const { queue, nowMicros } = this.#world;
    const { id, clock } = this.#node;
    this.#lastTimer += 1;
    this.#timers.set(this.#lastTimer, callBack);
    queue.push(nowMicros + clock.toVirtual(delay, nowMicros), 0, KERNEL, id, 0, 0, this.#lastTimer, undefined);
    return this.#lastTimer;
  }

  cancelTimer(id: TimerId): void {
    this.#timers.delete(id);
  }

  fire(id: TimerId): void {
    const callBack = this.#timers.get(id);
    this.#timers.delete(id);
    callBack?.();
  }

  losePower(): void {
    this.memory = undefined;
    this.#timers.clear();
  }
}
