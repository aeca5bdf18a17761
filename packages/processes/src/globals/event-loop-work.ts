/** Replaces functions that continue on the real event loop. They would resume the program after the run. */
import { types } from 'node:util';
import { notSimulated } from '../errors/not-simulated.ts';

const { structuredClone: realClone } = globalThis;

/** Node.js connects a transferred stream or signal to its copy with a real message port. */
export function cloneInPlace(...args: Parameters<typeof structuredClone>): unknown {
  const transfer = args[1]?.transfer;
  if (Array.isArray(transfer) && transfer.some((each) => typeof each === 'object' && !types.isArrayBuffer(each)))
    notSimulated('transferring other objects than ArrayBuffers')();
  return realClone(...args);
}

/** Like `Blob.stream`, which waits for real immediates since Node.js 24. */
export function streamBlob(this: Blob): ReadableStream<Uint8Array> {
  return new ReadableStream({
    type: 'bytes',
    pull: async (controller) => {
      if (this.size > 0) controller.enqueue(new Uint8Array(await this.arrayBuffer()));
      controller.close();
      controller.byobRequest?.respond(0);
    },
  });
}
