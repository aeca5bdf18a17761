/** Describes what a BarkFS master decides and what it knows about each chunk. */
import {
  isCorrupt,
  NO_SERVER,
  type BarkfsMessage,
  type ChunkCoordination,
  type MasterOperation,
  type MasterState,
  type NamespaceRequest,
} from '@barksim/barkfs-nodes/barkfs';
import { counted, type NarratedEvent, type Narrator } from '@barksim/authoring/protocols';
import { aboutNode, chunkAt, listChunks, messageNames, namesOf, type Fact } from './words.ts';

type MasterEvent = NarratedEvent<MasterState>;

export const masterNarrator: Narrator<MasterState, BarkfsMessage> = {
  ...messageNames,
  event: (event) => aboutNode(event.node, describeEvent(event)),
  node({ role, currentTerm, leading, machine }, nodeNames) {
    const known = leading === null ? '' : `; knows ${namesOf(leading.servers.keys(), nodeNames) || 'no chunk server'}`;
    return `${role} of term ${currentTerm}${known}; ${listChunks([...machine.chunks.values()].map(chunkAt))}`;
  },
  holdings({ leading, machine }, { clockMicros, nodeNames }) {
    if (leading === null || clockMicros === undefined) return undefined;
    return [...machine.chunks.values()].map(({ handle, version }) => {
      const lease = leading.coordination.get(handle)?.lease ?? null;
      const isLeased = lease !== null && lease.primary !== NO_SERVER && clockMicros <= lease.expiresAt;
      return { item: `chunk ${handle}`, version, ...(isLeased && { leaseHolder: nodeNames[lease.primary]! }) };
    });
  },
};

function describeEvent(event: MasterEvent): Fact[] {
  const { hasBooted, lines, before, after } = event;
  if (hasBooted) return [[3, 'restarts']];
  if (after.role !== 'leader')
    return before.role === 'leader' ? [[3, `steps down as leader of term ${before.currentTerm}`]] : [];
  if (before.role !== 'leader') return [[3, `becomes leader of term ${after.currentTerm}`]];
  return [
    // The other masters apply the same changes later.
    ...describeApplied(event),
    ...describeServers(event),
    ...describeChunks(event),
    ...[...(after.leading?.coordination.values() ?? [])].flatMap((chunk) => describeCoordination(chunk, event)),
    ...lines.flatMap(({ kind, to, data }) =>
      kind === 'send' ? describeMessage(data as BarkfsMessage, to!, event) : [],
    ),
  ];
}

/** Describes the namespace changes and drain requests that the master applied in this event. */
function describeApplied({ before, after, nodeNames }: MasterEvent): Fact[] {
  const applied = after.log.slice(
    Math.max(0, before.lastApplied - after.baseIndex),
    after.lastApplied - after.baseIndex,
  );
  const changes = applied.flatMap(({ command }): Fact[] => {
    const operation = command as MasterOperation | null;
    if (operation?.kind !== 'namespace') return [];
    const { once, change, client } = operation;
    const [earlier, result] = [before, after].map(({ machine }) =>
      machine.replies.sessions.get(once.session)?.replies.get(once.request),
    );
    // A retried request can appear in the log twice, but it only takes effect once.
    if (result === undefined || 'errno' in result || earlier !== undefined) return [];
    const to = 'to' in change ? ` to ${change.to}` : '';
    return [[2, `${VERBS[change.f]} ${change.path}${to} for ${nodeNames[client]}`]];
  });
  const wereDraining = before.machine.draining;
  const draining = after.machine.draining;
  return [
    ...new Map(changes.map((fact) => [fact[1], fact])).values(),
    ...[...draining]
      .filter((server) => !wereDraining.has(server))
      .map((server): Fact => [3, `starts draining ${nodeNames[server]}`]),
    ...[...wereDraining]
      .filter((server) => !draining.has(server))
      .map((server): Fact => [3, `stops draining ${nodeNames[server]}`]),
  ];
}

const VERBS: Readonly<Record<NamespaceRequest['f'], string>> = {
  create: 'creates',
  mkdir: 'creates the directory',
  delete: 'deletes',
  rename: 'renames',
  'set-attributes': 'sets attributes on',
  snapshot: 'snapshots',
  truncate: 'truncates',
  undelete: 'restores',
};

function describeServers({ before, after, nodeNames }: MasterEvent): Fact[] {
  const facts: Fact[] = [];
  for (const [server, { session, chunks, diskIsFull }] of after.leading?.servers ?? []) {
    const known = before.leading?.servers.get(server);
    if (known?.session !== session)
      facts.push([2, `registers ${nodeNames[server]} with ${counted(chunks.size, 'replica')}`]);
    if (diskIsFull && known?.diskIsFull !== true) facts.push([3, `learns that ${nodeNames[server]}'s disk is full`]);
  }
  for (const [server, { chunks }] of before.leading?.servers ?? []) {
    if (after.leading?.servers.has(server) !== false) continue;
    const held = chunks.size === 0 ? '' : `, with ${counted(chunks.size, 'replica')} on it`;
    facts.push([3, `declares ${nodeNames[server]} dead${held}`]);
  }
  return facts;
}

function describeChunks({ before, after }: MasterEvent): Fact[] {
  const changed = [...after.machine.chunks.values()].flatMap(({ handle, version }): Fact[] => {
    const previous = before.machine.chunks.get(handle);
    if (previous === undefined) return [[1, `creates chunk ${handle}${fileOf(handle, after.machine)}`]];
    return previous.version === version ? [] : [[2, `makes version ${version} of chunk ${handle} the current one`]];
  });
  const removed = [...before.machine.chunks.keys()].filter((handle) => !after.machine.chunks.has(handle));
  return [...changed, ...removed.map((handle): Fact => [2, `removes chunk ${handle} from its metadata`])];
}

/** Describes changes to a chunk's replicas, lease, pending version and repair status. */
function describeCoordination(chunk: ChunkCoordination, event: MasterEvent): Fact[] {
  const { nodeNames } = event;
  const { handle, round } = chunk;
  const earlier = event.before.leading?.coordination.get(handle);
  const facts = chunk.replicas
    .filter(
      (replica) =>
        isCorrupt(replica) && !earlier?.replicas.some((each) => each.server === replica.server && isCorrupt(each)),
    )
    .map(({ server }): Fact => [2, `learns that the replica of chunk ${handle} on ${nodeNames[server]} is corrupt`]);
  facts.push(...describeLease(earlier, chunk, event));
  if (round !== null && round.version !== earlier?.round?.version) {
    const purpose = round.purpose === 'lease' ? 'for a new lease' : 'as a fence against writes';
    facts.push([
      2,
      `proposes version ${round.version} of chunk ${handle} to ${namesOf(round.servers, nodeNames)} ${purpose}`,
    ]);
  }
  return [...facts, ...describeRepair(earlier, chunk, event)];
}

function describeLease(
  earlier: ChunkCoordination | undefined,
  { handle, lease }: ChunkCoordination,
  { nodeNames }: MasterEvent,
): Fact[] {
  const previous = earlier?.lease ?? null;
  if (lease === null) {
    const holder = previous === null ? undefined : nodeNames[previous.primary];
    return holder === undefined ? [] : [[2, `considers ${holder}'s lease on chunk ${handle} ended`]];
  }
  if (lease.primary === NO_SERVER) return [];
  const primary = nodeNames[lease.primary];
  const chunk = chunkAt({ handle, version: lease.version });
  if (lease.version !== previous?.version) return [[2, `grants ${primary} the lease on ${chunk}`]];
  if (lease.primary !== previous.primary) return [[2, `learns that ${primary} holds the lease on ${chunk}`]];
  return lease.expiresAt > previous.expiresAt ? [[1, `extends ${primary}'s lease on ${chunk}`]] : [];
}

function describeRepair(
  earlier: ChunkCoordination | undefined,
  { handle, clone, missing }: ChunkCoordination,
  { header, nodeNames }: MasterEvent,
): Fact[] {
  const previous = earlier?.clone ?? null;
  if (clone?.startedAt === previous?.startedAt && clone?.target === previous?.target) return [];
  const facts: Fact[] = [];
  if (previous !== null) {
    const target = nodeNames[previous.target];
    const report = header.kind === 'message' && header.from === target ? (header.data as BarkfsMessage) : undefined;
    const isComplete = report?.type === 'chunk-cloned' && report.handle === handle;
    facts.push([2, `${isComplete ? 'records' : 'stops waiting for'} the copy of chunk ${handle} on ${target}`]);
  }
  if (clone !== null) {
    const why = missing > 0 ? `the chunk is missing ${counted(missing, 'replica')}` : 'a replica has to move';
    const chunk = chunkAt({ handle, version: clone.version });
    facts.push([
      2,
      `tells ${nodeNames[clone.target]} to copy ${chunk} from ${namesOf(clone.sources, nodeNames)}, because ${why}`,
    ]);
  }
  return facts;
}

function describeMessage(
  message: BarkfsMessage,
  receiver: string,
  { after: { machine, leading }, nodeNames }: MasterEvent,
): Fact[] {
  switch (message.type) {
    case 'delete-replica': {
      const others = otherReplicas(message.handle, receiver, leading, nodeNames);
      return [[2, `tells ${receiver} to delete its replica of ${chunkAt(message)}; it knows of ${others}`]];
    }
    case 'chunk-found': {
      const { handle, version, replicas, primary } = message;
      const withPrimary = primary === NO_SERVER ? '' : `, with ${nodeNames[primary]} as primary`;
      const places = `${namesOf(replicas, nodeNames) || 'no server'}${withPrimary}`;
      return [
        [2, `tells ${receiver} that chunk ${handle}${fileOf(handle, machine)} at version ${version} is on ${places}`],
      ];
    }
    case 'unknown-session':
      return [[2, `does not recognize ${receiver}'s session`]];
    default:
      return [];
  }
}

/** Lists a chunk's other known replicas, as in `others on cs1 (version 1), cs2 (version 2)`. */
function otherReplicas(
  handle: number,
  receiver: string,
  leading: MasterState['leading'],
  nodeNames: readonly string[],
): string {
  const others = (leading?.coordination.get(handle)?.replicas ?? [])
    .filter(({ server }) => nodeNames[server] !== receiver)
    .map(({ server, version }) => `${nodeNames[server]} (version ${version})`);
  return others.length === 0 ? 'no others' : `others on ${others.join(', ')}`;
}

/** Returns a suffix with the chunk's file, such as ` of /log`, or an empty string if it doesn't belong to a file. */
function fileOf(handle: number, { namespace, chunks }: MasterState['machine']): string {
  const fileId = chunks.get(handle)?.fileId;
  const [path] = [...namespace].find(([, entry]) => entry.kind === 'file' && entry.fileId === fileId) ?? [];
  return path === undefined ? '' : ` of ${path}`;
}
