/** BarkFS messages and the chunk server: our solution to the previous exercise. */
import { program, type Node, type NodeId } from 'barksim';

//< file-system/barkfs.ts: Message

/** A client's request to a master. */
export type Request = Extract<Message, { type: 'open' | 'commit' }>;

export interface File {
  /** The version that readers see. */
  version: number;
  servers: NodeId[];
  /** The current lease: who holds it, when it expires, and which version it covers. */
  writer: NodeId | null;
  leaseEndMicros: number;
  leased: number;
}

//< file-system/barkfs.ts: Chunk, checksumOf, writeChunk, readChunk, chunkServer
