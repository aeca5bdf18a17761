/**
 * Orphans are the connections of processes that have ended. The kernel closes them, and retransmits their last segments
 * for as long as the machine has power, even if the program has restarted since.
 */
import type { Host, NodeId, RuntimeProbe } from '@barksim/sim-core';
import { USUAL_SEGMENT_BYTES, type Segment } from './segment.ts';
import { keyOf, TcpStack, type TcpTimers } from './tcp-stack.ts';

/** Hands a process's connections to the kernel. */
export function orphanConnections(tcp: TcpStack, host: Host): void {
  const { connections, aborted, owner } = tcp;
  const { kernel } = host.probe as RuntimeProbe;
  const findStack = () => (kernel.memory ??= createStack(host, owner.options)) as TcpStack;
  for (const connection of connections) connection.orphan(findStack());
  for (const [key, sequence] of aborted) findStack().aborted.set(key, sequence);
  for (const [to, reset] of tcp.takeBacklogResets()) host.send(to, reset);
}

/** Passes a segment to the orphan that it belongs to. Returns false if there is none. */
export function passToOrphan(segment: Segment, from: NodeId, host: Host): boolean {
  const stack = (host.probe as RuntimeProbe).kernel.memory as TcpStack | undefined;
  if (stack === undefined) return false;
  if (!stack.hasConnection(from, segment) && !stack.aborted.has(keyOf(from, segment))) return false;
  stack.receive(from, segment);
  return true;
}

/** Creates the kernel's own TCP stack, which never opens a connection or calls a program. */
function createStack(host: Host, { hostNames }: TcpStack['owner']['options']): TcpStack {
  const probe = host.probe as RuntimeProbe;
  const timers: TcpTimers = {
    after: (delay, timer) => probe.kernel.after(delay, () => stack.onTimer(timer)),
    cancelTimer: (id) => probe.kernel.cancelTimer(id),
  };
  const stack: TcpStack = new TcpStack({
    nodeId: host.id,
    machine: { guests: [], hasListened: false },
    options: { hostNames },
    listener: {},
    clock: {
      get eventMicros() {
        return host.clock.monotonic();
      },
    },
    jitter: { segmentBytes: () => USUAL_SEGMENT_BYTES },
    probe,
    sendBufferBytes: Infinity,
    randomUint32: () => 0,
    send: (to, segment) => host.send(to, segment),
    use: (call) => call(timers),
    enter() {},
    note() {},
  });
  return stack;
}
