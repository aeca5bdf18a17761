/** `node:worker_threads`. It ignores the real thread's state, because barksim itself may be running in a worker. */
import workerThreads from 'node:worker_threads';
import { copyModule } from '../confinement/modules.ts';
import type { Guest } from '../guest/guest.ts';
import { BroadcastChannel } from './broadcast-channel.ts';
import { MessageChannel, MessagePort, openPort, receiveMessageOnPort, unpack } from './message-port.ts';
import { findThreadOptions, Worker as BaseWorker } from './worker.ts';

export function createWorkerThreads(guest: Guest): object {
  const thread = findThreadOptions(guest);
  const environmentData = thread?.environmentData ?? new Map<unknown, unknown>();
  // Each process and thread gets its own class, because programs patch it.
  class Worker extends BaseWorker {
    constructor(file: unknown, options = {}) {
      super(file, options, environmentData);
    }
  }
  return copyModule(workerThreads, {
    BroadcastChannel,
    MessageChannel,
    MessagePort,
    Worker,
    receiveMessageOnPort,
    isMainThread: thread === undefined,
    threadId: thread?.id ?? 0,
    threadName: thread?.name ?? '',
    parentPort: thread === undefined ? null : openPort(thread.parentPort),
    workerData: thread === undefined ? null : unpack(thread.workerData).data,
    resourceLimits: thread?.resourceLimits ?? {},
    getEnvironmentData: (key: unknown) => environmentData.get(key),
    setEnvironmentData(key: unknown, value: unknown) {
      if (value === undefined) environmentData.delete(key);
      else environmentData.set(key, value);
    },
  });
}
