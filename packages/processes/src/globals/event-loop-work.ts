/** Replaces functions that rely on the real event loop, and so wouldn't resume the program until after the run. */
import { types } from 'node:util';
import { notSimulated } from '../errors/not-simulated.ts';

const { structuredClone: realClone } = globalThis;

/**
 * Like `structuredClone`, but only transfers ArrayBuffers. Node.js transfers streams and AbortSignals through a real
 * message port, which the simulation doesn't control.
 */
export function cloneInPlace(...args: Parameters<typeof structuredClone>): unknown {
  const transfer = args[1]?.transfer;
  if (Array.isArray(transfer) && transfer.some((each) => typeof each === 'object' && !types.isArrayBuffer(each)))
    notSimulated('a transfer of objects other than ArrayBuffers')();
  return realClone(...args);
}

/** Replaces `Blob.stream`, which uses real immediates. */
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
