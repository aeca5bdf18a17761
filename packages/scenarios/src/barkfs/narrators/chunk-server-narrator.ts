/** Describes what a chunk server does and which replicas it holds. */
import {
  isCorrupt,
  NO_SESSION,
  type BarkfsMessage,
  type ChunkServerState,
  type Replica,
} from '@barksim/barkfs-nodes/barkfs';
import type { Micros, NodeId } from '@barksim/authoring';
import { counted, type NarratedEvent, type Narrator } from '@barksim/authoring/protocols';
import { aboutNode, chunkAt, listChunks, messageNames, namesOf, type Fact } from './words.ts';

type ServerEvent = NarratedEvent<ChunkServerState>;

export const chunkServerNarrator: Narrator<ChunkServerState, BarkfsMessage> = {
  ...messageNames,
  event(event) {
    const { node, hasBooted, lines, before, after } = event;
    if (hasBooted) return aboutNode(node, [describeRestart(event)]);
    const handles = new Set([...before.replicas.keys(), ...after.replicas.keys()]);
    return aboutNode(node, [
      ...[...handles].flatMap((handle) =>
        describeReplica(before.replicas.get(handle), after.replicas.get(handle), event),
      ),
      ...describeMutation(event),
      ...describeSession(event),
      ...lines.flatMap((line) => (line.kind === 'send' ? describeReply(line, event) : [])),
    ]);
  },
  node({ session, replicas }) {
    const held = [...replicas.values()].map((replica) => {
      const detail = `${replica.length} bytes${isCorrupt(replica) ? ', corrupt' : ''}`;
      return `${chunkAt(replica)}, mutation ${replica.serial} (${detail})`;
    });
    return `${session === NO_SESSION ? 'not registered' : 'registered'}; ${listChunks(held)}`;
  },
  holdings: ({ replicas }, { node, clockMicros }) =>
    [...replicas.values()].map((replica) => ({
      item: `chunk ${replica.handle}`,
      version: replica.version,
      detail: `${replica.length} B`,
      ...(isPrimary(replica, clockMicros) && { leaseHolder: node }),
      ...(isCorrupt(replica) && { isCorrupt: true }),
    })),
};

/** Whether the server holds a lease that is still valid according to its own clock. */
function isPrimary(replica: Replica | undefined, clockMicros: Micros | undefined): boolean {
  const lease = replica?.lease ?? null;
  return lease !== null && clockMicros !== undefined && clockMicros < lease.expiresAt;
}

function describeRestart({ before, after }: ServerEvent): Fact {
  const changes = [...before.replicas.values()].flatMap(({ handle, version, serial }) => {
    const replica = after.replicas.get(handle);
    if (replica === undefined) return `no replica of chunk ${handle}`;
    if (replica.version !== version) return `${chunkAt(replica)} instead of ${version}`;
    return replica.serial === serial ? [] : `chunk ${handle} at mutation ${replica.serial} instead of ${serial}`;
  });
  return [3, changes.length === 0 ? 'restarts' : `restarts with changes to its replicas: ${listChunks(changes)}`];
}

function describeReplica(before: Replica | undefined, after: Replica | undefined, event: ServerEvent): Fact[] {
  if (after === undefined) return [[3, `deletes its replica of ${chunkAt(before!)}`]];
  const { handle, version, corruptBlocks } = after;
  const chunk = chunkAt(after);
  if (after.file !== before?.file) {
    const { sources } = event.before.clones.find(({ file }) => file === after.file) ?? {};
    if (sources === undefined) return [[2, `creates a replica of ${chunk}`]];
    return sources.length === 0
      ? [[2, `creates ${chunk} as a local copy`]]
      : [[3, describeCopy(after, sources, event)]];
  }
  const facts: Fact[] = [];
  if (version !== before.version)
    facts.push([2, `changes its replica of chunk ${handle} from version ${before.version} to ${version}`]);
  const found = corruptBlocks.filter((block) => !before.corruptBlocks.includes(block));
  if (found.length > 0)
    facts.push([3, `finds ${found.length === 1 ? 'block' : 'blocks'} ${found.join(', ')} of ${chunk} corrupt`]);
  return [...facts, ...describeLease(before, after, event)];
}

function describeLease({ lease: earlier }: Replica, replica: Replica, event: ServerEvent): Fact[] {
  const { lease, handle } = replica;
  if (lease === null)
    return earlier === null ? [] : [[2, `gives up its lease on ${chunkAt({ handle, version: earlier.version })}`]];
  const chunk = chunkAt({ handle, version: lease.version });
  if (lease.version === earlier?.version)
    return lease.expiresAt > earlier.expiresAt ? [[1, `extends its lease on ${chunk}`]] : [];
  const { node, after, nodeNames, stateOf, clockMicrosOf } = event;
  const rivals = after.options.chunkServers.flatMap((server): Fact[] => {
    const name = nodeNames[server]!;
    const other = (stateOf(name) as ChunkServerState | undefined)?.replicas?.get(handle);
    if (name === node || !isPrimary(other, clockMicrosOf(name))) return [];
    const reason = `${name} still trusts its lease for version ${other!.lease!.version}`;
    return [[3, `is one of two primaries of chunk ${handle}: ${reason}`]];
  });
  return [
    [3, `becomes primary of ${chunk}, with ${namesOf(lease.secondaries, nodeNames) || 'no secondaries'}`],
    ...rivals,
  ];
}

function describeMutation({ before, after }: ServerEvent): Fact[] {
  const { lastMutation: mutation } = after;
  if (mutation === null || after.mutationCount === before.mutationCount) return [];
  const { serial, kind, length, offset, asPrimary } = mutation;
  const what = `${kind} of ${counted(length, 'byte')} at offset ${offset}`;
  return [[2, `applies mutation ${serial} of ${chunkAt(mutation)}${asPrimary ? ' as primary' : ''}: ${what}`]];
}

function describeSession({ before, after, nodeNames }: ServerEvent): Fact[] {
  if (after.session === before.session) return [];
  if (after.session === NO_SESSION) return [[2, 'is no longer registered']];
  return [[2, `is registered with ${nodeNames[after.master.node]}`]];
}

/** Describes a finished clone. Shows both lengths if the copy is incomplete or its source has since changed size. */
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

function describeReply({ to, data }: ServerEvent['lines'][number], { after, nodeNames }: ServerEvent): Fact[] {
  const message = data as BarkfsMessage;
  switch (message.type) {
    case 'read-reply':
      return [[2, `sends ${to} ${counted(message.data.length, 'byte')} at ${message.offset} of ${chunkAt(message)}`]];
    case 'read-refused':
      return [[2, `refuses a read from ${to} because its replica is ${message.reason}`]];
    case 'mutation-ack': {
      if (message.applied) return [];
      const replica = after.replicas.get(message.handle);
      const own = replica === undefined ? 'no replica' : `version ${replica.version}, mutation ${replica.serial}`;
      const why = message.diskIsFull ? 'its disk is full' : `it has ${own}`;
      const isFenced = replica !== undefined && replica.version > message.version;
      return [[isFenced ? 3 : 2, `rejects mutation ${message.serial} of ${chunkAt(message)} from ${to}; ${why}`]];
    }
    case 'mutation-reply': {
      const { handle, version, serial, outcome } = message;
      if (outcome !== 'ok') return [[2, `replies "${outcome}" to ${to}'s mutation of chunk ${handle}`]];
      const lease = after.replicas.get(handle)?.lease;
      const others =
        lease?.version === version ? `; its secondaries: ${namesOf(lease.secondaries, nodeNames) || 'none'}` : '';
      return [[2, `confirms mutation ${serial} of chunk ${handle} to ${to}${others}`]];
    }
    default:
      return [];
  }
}
