/** Shared wording for messages, files and nodes in BarkFS failure reports. */
import type {
  BarkfsMessage,
  ChunkVersion,
  ClientOperation,
  FileResult,
  NamespaceResult,
} from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import type { Narrator, Sentence } from '@barksim/authoring/protocols';
import type { WorkloadState } from '../workload/client-program.ts';

/** A sentence about a node, minus the node's name at the start. */
export type Fact = readonly [importance: Sentence['importance'], text: string];

export function namesOf(nodes: Iterable<NodeId>, nodeNames: readonly string[]): string {
  return [...nodes].map((node) => nodeNames[node]).join(', ');
}

export function chunkAt({ handle, version }: ChunkVersion): string {
  return `chunk ${handle} at version ${version}`;
}

/** Completes each sentence by putting the node's name in front of it. */
export function aboutNode(node: string, facts: readonly Fact[]): Sentence[] {
  return facts.map(([importance, text]) => ({ text: `${node} ${text}`, importance }));
}

const MAX_LISTED = 3;

/** Lists the chunks, or just gives their count if there are more than `MAX_LISTED`. */
export function listChunks(chunks: readonly string[]): string {
  if (chunks.length > MAX_LISTED) return `${chunks.length} chunks`;
  return chunks.join('; ') || 'no chunks';
}

/** Message types that are worth mentioning in a failure report when they are lost. */
const IMPORTANT: readonly BarkfsMessage['type'][] = [
  'register',
  'read',
  'write',
  'append',
  'change-namespace',
  'namespace-result',
  'mutation',
  'mutation-ack',
  'mutation-reply',
];

/** Names BarkFS messages in failure reports, and says which ones are too routine to mention. */
export const messageNames: Pick<Narrator<unknown, BarkfsMessage>, 'message' | 'isRoutine'> = {
  message: nameMessage,
  isRoutine: ({ type }) => !IMPORTANT.includes(type),
};

function nameMessage(message: BarkfsMessage): string {
  switch (message.type) {
    case 'register':
      return 'registration';
    case 'find-primary':
      return `request for the primary of ${message.path}`;
    case 'find-locations':
      return `request for the replicas of ${message.path}`;
    case 'chunk-found':
      return `location of ${chunkAt(message)}`;
    case 'read':
    case 'write':
    case 'append':
      return `${message.type} request for ${chunkAt(message)}`;
    case 'mutation':
      return `mutation ${message.mutation.serial} of chunk ${message.mutation.handle}`;
    case 'mutation-ack':
      return `${message.applied ? 'ack' : 'rejection'} of mutation ${message.serial} of chunk ${message.handle}`;
    case 'mutation-reply': {
      const mutation = message.serial === 0 ? 'a mutation' : `mutation ${message.serial}`;
      return `result "${message.outcome}" for ${mutation} of chunk ${message.handle}`;
    }
    case 'read-reply':
      return `${message.data.length} bytes at ${message.offset} of chunk ${message.handle}`;
    case 'adopt-version':
      return `version ${message.version} of chunk ${message.handle}`;
    case 'version-adopted':
      return `ack for version ${message.version} of chunk ${message.handle}`;
    case 'grant-lease':
      return `lease on chunk ${message.handle}`;
    case 'lease-held':
      return `lease ack for chunk ${message.handle}`;
    case 'clone-chunk':
      return `order to copy chunk ${message.handle}`;
    case 'pull-chunk':
      return `request for a piece of chunk ${message.handle}`;
    case 'chunk-copy':
      return `piece of chunk ${message.handle}`;
    case 'chunk-cloned':
      return `copy confirmation for ${chunkAt(message)}`;
    case 'delete-replica':
      return `order to delete chunk ${message.handle}`;
    case 'replica-deleted':
      return `deletion ack for chunk ${message.handle}`;
    case 'namespace-result':
      return `result ${describeResult(message.result)}`;
    default:
      return message.type;
  }
}

export const fileClientNarrator: Narrator = {
  ...messageNames,
  operation(operation: ClientOperation, nodeNames) {
    if ('server' in operation) return `${operation.f} of ${nodeNames[operation.server]}`;
    if (operation.f === 'replace-master')
      return `replacement of ${nodeNames[operation.leaving]} by ${nodeNames[operation.joining]}`;
    if (operation.f === 'report') return `report "${operation.subject}"`;
    if (operation.f === 'purge-orphans') return 'orphan purge';
    const { f, path } = operation;
    switch (operation.f) {
      case 'read':
        return `read of ${operation.length} bytes from ${path} at offset ${operation.offset}`;
      case 'write':
        return `write of ${operation.data.length} bytes to ${path} at offset ${operation.offset}`;
      case 'append':
        return `append of ${operation.record.length} bytes to ${path}`;
      case 'truncate':
        return `truncation of ${path} to ${operation.length ?? 0} bytes`;
      case 'rename':
      case 'snapshot':
        return `${f} of ${path} to ${operation.to}`;
      default:
        return `${f} ${path}`;
    }
  },
  result: describeResult,
  event({ node, header, before }) {
    if (header.kind !== 'message') return [];
    const message = header.data as BarkfsMessage;
    if (message.type !== 'read-reply' && message.type !== 'mutation-reply') return [];
    if ((before as WorkloadState).files.caller.open.has(message.request)) return [];
    const text = `${node} receives ${nameMessage(message)} from ${header.from} for an earlier request`;
    return [{ text, importance: 2 }];
  },
};

function describeResult(result: FileResult | NamespaceResult): string {
  if ('errno' in result) return result.errno;
  if ('names' in result) return result.names.join(' ') || 'nothing';
  if ('data' in result) return `${result.data.length} bytes of ${chunksOf(result.pieces)}`;
  if ('pieces' in result) return `ok, in ${chunksOf(result.pieces)}`;
  return 'ok';
}

function chunksOf(pieces: readonly { readonly handle: number }[]): string {
  return pieces.map(({ handle }) => `chunk ${handle}`).join(', ') || 'no chunk';
}
