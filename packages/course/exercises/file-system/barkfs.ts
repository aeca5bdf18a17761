/**
 * A small distributed file system. The chunk servers store the file contents. The master only tracks which servers have
 * each file.
 */
import { MILLISECOND, program, type Node, type NodeId } from 'barksim';

export type Message =
  /** Asks the master where a file is. A writer also requests a lease. */
  | { type: 'open'; id: number; file: string; isWriter: boolean }
  /** `leased` is the version that a writer may write. A file that doesn't exist has version 0 and no servers. */
  | { type: 'opened'; id: number; version: number; servers: NodeId[]; leased: number }
  /** Tells the master that these servers have the new version. */
  | { type: 'commit'; id: number; file: string; version: number; servers: NodeId[] }
  | { type: 'committed'; id: number; isDone: boolean }
  /** The remaining messages go between clients and chunk servers. */
  | { type: 'store'; id: number; file: string; version: number; text: string }
  | { type: 'stored'; id: number }
  | { type: 'read'; id: number; file: string; version: number }
  | { type: 'text'; id: number; text: string };

interface File {
  /** The version that readers see. */
  version: number;
  servers: NodeId[];
  /** The current lease: who holds it, when it expires, and which version it covers. */
  writer: NodeId | null;
  leaseEndMicros: number;
  leased: number;
}

const filesOf = (node: Node) => node.disk.cell<Record<string, File>>('files');

export const master = program({
  start: (node: Node<Message>) => filesOf(node).read() ?? {},
  on: {
    open(files, { id, file: name, isWriter }, client, node) {
      const file = (files[name] ??= { version: 0, servers: [], writer: null, leaseEndMicros: 0, leased: 0 });
      if (isWriter) {
        const nowMicros = node.clock.monotonic();
        // HOLE 1: can the client have the lease? If you don't answer, it will retry.
        if (file.writer !== null && file.writer !== client && nowMicros < file.leaseEndMicros) return;
        // END 1
        Object.assign(file, { writer: client, leaseEndMicros: nowMicros + 50 * MILLISECOND, leased: file.leased + 1 });
        filesOf(node).write(files);
      }
      const { version, servers, leased } = file;
      node.sendWhenDurable(client, { type: 'opened', id, version, servers, leased });
    },
    commit(files, { id, file: name, version, servers }, client, node) {
      const file = files[name]!;
      // HOLE 2: the client has written a new version. Should readers see it from now on?
      //| Object.assign(file, { version, servers, writer: null });
      if (version === file.leased) Object.assign(file, { version, servers, writer: null });
      // END 2
      filesOf(node).write(files);
      node.sendWhenDurable(client, { type: 'committed', id, isDone: file.version === version });
    },
  },
});

interface Chunk {
  text: string;
  checksum: number;
}

/** Returns a number that changes if any single character of the text changes. */
function checksumOf(text: string): number {
  let checksum = 0;
  for (const letter of text) checksum = (31 * checksum + letter.charCodeAt(0)) % 1_000_003;
  return checksum;
}

/** Stores a chunk as a plain file. The disk can corrupt it without reporting an error. */
function writeChunk(node: Node, name: string, { text, checksum }: Chunk): void {
  const file = node.disk.file(name);
  const bytes = new TextEncoder().encode(`${checksum} ${text}`);
  // Don't empty the file first. If the request is a retry, a crash could then erase a chunk that we've confirmed.
  file.write(0, bytes);
  file.truncate(bytes.length);
}

function readChunk(node: Node, name: string): Chunk | undefined {
  const file = node.disk.file(name);
  if (file.length === 0) return undefined;
  const [checksum, ...words] = new TextDecoder().decode(file.read(0, file.length)).split(' ');
  return { text: words.join(' '), checksum: Number(checksum) };
}

export const chunkServer = program({
  start: (_node: Node<Message>) => ({}),
  on: {
    store(_state, { id, file, version, text }, client, node) {
      // HOLE 3: write the text to the disk. The writer may vanish before it has told the master.
      //| writeChunk(node, file, { text, checksum: checksumOf(text) });
      writeChunk(node, `${file}, version ${version}`, { text, checksum: checksumOf(text) });
      // END 3
      node.sendWhenDurable(client, { type: 'stored', id });
    },
    read(_state, { id, file, version }, client, node) {
      // HOLE 4: look up the text. The client also asks other servers, so no answer is better than a wrong one.
      //| const chunk = readChunk(node, file);
      //| if (chunk === undefined) return;
      const chunk = readChunk(node, `${file}, version ${version}`);
      if (chunk === undefined || checksumOf(chunk.text) !== chunk.checksum) return;
      // END 4
      node.send(client, { type: 'text', id, text: chunk.text });
    },
  },
});
