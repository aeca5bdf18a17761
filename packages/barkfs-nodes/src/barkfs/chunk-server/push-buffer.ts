/** Buffers the data that clients push to the replicas ahead of a mutation (docs/internals/barkfs.md, Data flow). */
import { joinPayloads, type Payload } from '@barksim/authoring/protocols';
import type { ChunkRequest, MutationData, PushId } from '../messages.ts';
import type { ChunkServerState, PushedData, ServerContext } from './chunk-server-state.ts';

/** Stores a piece of pushed data and forwards it immediately. Only the last server in the chain sends an ack. */
export function onPushData(context: ServerContext, message: Extract<ChunkRequest, { type: 'push-data' }>): void {
  const { state, host } = context;
  const { client, request, offset, data, length } = message;
  const pushed = removePushed(state, message) ?? { client, request, length, pieces: [], receivedBytes: 0 };
  if (!pushed.pieces.some((piece) => piece.offset === offset)) {
    pushed.pieces.push({ offset, data });
    pushed.receivedBytes += data.length;
  }
  makeRoom(context, pushed.receivedBytes);
  state.pushed.push(pushed);
  const [next, ...chain] = message.chain;
  if (next !== undefined) host.send(next, { ...message, chain });
  else if (pushed.receivedBytes === length) host.send(client, { type: 'data-pushed', request });
}

function makeRoom({ state, host }: ServerContext, neededBytes: number): void {
  const { pushed, options } = state;
  let totalBytes = pushed.reduce((sum, { receivedBytes }) => sum + receivedBytes, neededBytes);
  while (totalBytes > options.pushBufferBytes && pushed.length > 0) {
    totalBytes -= pushed.shift()!.receivedBytes;
    host.probe.sometimes('barkfs/pushed-data-dropped');
  }
}

/** Returns a mutation's data and removes it from the buffer. Returns undefined if any pushed data is missing. */
export function takeData(state: ChunkServerState, mutation: MutationData): Payload | undefined {
  if (mutation.pushed === undefined) return mutation.data;
  const pushed = removePushed(state, mutation.pushed);
  if (pushed === undefined || pushed.receivedBytes < pushed.length) return undefined;
  return joinPayloads(pushed.pieces.toSorted((left, right) => left.offset - right.offset).map(({ data }) => data));
}

function removePushed({ pushed }: ChunkServerState, { client, request }: PushId): PushedData | undefined {
  const position = pushed.findIndex((other) => other.client === client && other.request === request);
  return position < 0 ? undefined : pushed.splice(position, 1)[0];
}
