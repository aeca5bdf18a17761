/** The messages of BarkFS, and the chunk server: our solution of the last exercise. */
import { program, type Node, type NodeId } from 'barksim';

//< file-system/barkfs.ts: Message

/** A client's request to a master. */
export type Request = Extract<Message, { type: 'open' | 'commit' }>;

export interface File {
  /** The version for readers. */
  version: number;
  servers: NodeId[];
  /** The lease: its holder, its end, and the version that it is for. */
  writer: NodeId | null;
  leaseEndMicros: number;
  leased: number;
}

//< file-system/barkfs.ts: Chunk, checksumOf, writeChunk, readChunk, chunkServer
