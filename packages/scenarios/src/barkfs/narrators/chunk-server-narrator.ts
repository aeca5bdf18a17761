/** Describes the events of chunk servers, for the story of a failure. */
import {
  isCorrupt,
  NO_SESSION,
  type BarkfsMessage,
  type ChunkServerState,
  type Replica,
} from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import type { NarratedEvent, Narrator } from '@barksim/authoring/protocols';
import { listChunks, messageNames, namesOf } from './words.ts';

type ServerEvent = NarratedEvent<ChunkServerState>;

export const chunkServerNarrator: Narrator<ChunkServerState, BarkfsMessage> = {
  ...messageNames,
  event(event) {
    const { node, hasBooted, lines, before, after } = event;
    if (hasBooted) {
      const lost = before.replicas.size - after.replicas.size;
      return [{ text: `${node} restarts${lost > 0 ? `, and has lost ${lost} replicas` : ''}`, importance: 3 }];
    }
    const facts = [...new Set([...before.replicas.keys(), ...after.replicas.keys()])].flatMap((handle) =>
      describeReplica(before.replicas.get(handle), after.replicas.get(handle), event),
    );
    const { lastMutation: mutation } = after;
    if (mutation !== null && after.mutationCount > before.mutationCount) {
      const { serial, handle, version, kind, length, offset, asPrimary } = mutation;
      facts.push(
        `applies mutation ${serial} of chunk ${handle} at version ${version}${asPrimary ? ' as primary' : ''}: ` +
          `${kind} of ${length} bytes at offset ${offset}`,
      );
    }
    if (after.session !== before.session)
      facts.push(after.session === NO_SESSION ? 'is not registered any more' : 'is registered');
    facts.push(...lines.flatMap((line) => (line.kind === 'send' ? describeReply(line, event) : [])));
    return facts.map((fact) => ({ text: `${node} ${fact}`, importance: 2 }));
  },
  node({ session, replicas }) {
    const held = [...replicas.values()].map(
      ({ handle, version, serial, length, corruptBlocks }) =>
        `chunk ${handle} at version ${version}, mutation ${serial} (${length} bytes${isCorrupt({ corruptBlocks }) ? ', corrupt' : ''})`,
    );
    return `${session === NO_SESSION ? 'not registered' : 'registered'}; ${listChunks(held)}`;
  },
};

function describeReplica(before: Replica | undefined, after: Replica | undefined, event: ServerEvent): string[] {
  if (after === undefined) return [`deletes its replica of chunk ${before!.handle} at version ${before!.version}`];
  const { handle, version, lease, corruptBlocks } = after;
  const chunk = `chunk ${handle} at version ${version}`;
  const clone = event.before.clones.find(({ file }) => file === after.file);
  if (clone?.sources.length === 0) return [`creates ${chunk} as a copy of a shared chunk`];
  if (clone !== undefined && after.file !== before?.file) return [describeCopy(after, clone.sources, event)];
  if (before === undefined) return [`creates a replica of ${chunk}`];
  const facts: string[] = [];
  if (version !== before.version)
    facts.push(`raises its replica of chunk ${handle} from version ${before.version} to ${version}`);
  const found = corruptBlocks.filter((block) => !before.corruptBlocks.includes(block));
  if (found.length > 0)
    facts.push(`finds ${found.length === 1 ? 'block' : 'blocks'} ${found.join(', ')} of ${chunk} corrupt`);
  if (lease !== null && before.lease?.version !== lease.version)
    facts.push(`becomes primary of ${chunk}, with ${namesOf(lease.secondaries, event.nodeNames) || 'no secondaries'}`);
  if (lease === null && before.lease !== null) facts.push(`is no longer primary of ${chunk}`);
  return facts;
}

/** Compares the lengths, because a copy can be incomplete, and the source can change meanwhile. */
function describeCopy(
  { handle, version, length }: Replica,
  sources: readonly NodeId[],
  { nodeNames, stateOf }: ServerEvent,
): string {
  if (sources.length > 1)
    return `assembles chunk ${handle} at version ${version} from ${namesOf(sources, nodeNames)}: ${length} bytes`;
  const name = nodeNames[sources[0]!]!;
  const source = (stateOf(name) as ChunkServerState).replicas.get(handle);
  const size = source === undefined || source.length === length ? `${length}` : `${length} of ${source.length}`;
  return `copies chunk ${handle} at version ${version} from ${name}: ${size} bytes`;
}

function describeReply({ to, data }: ServerEvent['lines'][number], { after, nodeNames }: ServerEvent): string[] {
  const message = data as BarkfsMessage;
  switch (message.type) {
    case 'read-reply':
      return [`sends ${to} ${message.data.length} bytes at ${message.offset} of chunk ${message.handle}`];
    case 'read-refused':
      return [`refuses the read of ${to}: its replica is ${message.reason}`];
    case 'mutation-reply': {
      const { handle, serial, outcome } = message;
      if (outcome !== 'ok') return [`tells ${to} that its mutation of chunk ${handle} failed: ${outcome}`];
      const secondaries = namesOf(after.replicas.get(handle)?.lease?.secondaries ?? [], nodeNames);
      return [`confirms mutation ${serial} of chunk ${handle} to ${to}; its secondaries: ${secondaries || 'none'}`];
    }
    default:
      return [];
  }
}
