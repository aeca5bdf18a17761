/** Describes the events of the master of BarkFS, for the story of a failure. */
import type { BarkfsMessage, MasterOperation, MasterState, NamespaceRequest } from '@barksim/barkfs-nodes/barkfs';
import type { NarratedEvent, Narrator, Sentence } from '@barksim/authoring/protocols';
import { roleOf } from '../../raft/narrator/words.ts';
import { listChunks, messageNames, namesOf } from './words.ts';

export const masterNarrator: Narrator<MasterState, BarkfsMessage> = {
  ...messageNames,
  event(event) {
    const { node, hasBooted, lines, before, after } = event;
    if (hasBooted) return [{ text: `${node} restarts`, importance: 3 }];
    if (after.role === 'leader' && before.role !== 'leader')
      return [{ text: `${node} becomes leader of term ${after.currentTerm}`, importance: 3 }];
    if (after.role !== 'leader')
      return before.role === 'leader' ? [{ text: `${node} no longer leads`, importance: 3 }] : [];
    return [
      // The other masters apply the same changes later.
      ...describeNamespaceChange(event),
      ...describeServers(event),
      ...describeVersions(event),
      ...lines
        .filter(({ kind }) => kind === 'send')
        .flatMap(({ to, data }) => describeMessage(data as BarkfsMessage, to as string, event))
        .map((text): Sentence => ({ text: `${node} ${text}`, importance: 2 })),
    ];
  },
  node({ role, currentTerm, leading, machine }, nodeNames) {
    const chunks = [...machine.chunks.values()].map(({ handle, version }) => `chunk ${handle} at version ${version}`);
    const known = leading === null ? '' : `; knows ${namesOf(leading.servers.keys(), nodeNames) || 'no chunk server'}`;
    return `${role} of term ${currentTerm}${known}; ${listChunks(chunks)}`;
  },
  role: roleOf,
};

/** Describes the changes that the node has applied. */
function describeNamespaceChange({ node, before, after, nodeNames }: NarratedEvent<MasterState>): Sentence[] {
  const applied = after.log.slice(
    Math.max(0, before.lastApplied - after.baseIndex),
    after.lastApplied - after.baseIndex,
  );
  return applied.flatMap(({ command }): Sentence[] => {
    const operation = command as MasterOperation | null;
    if (operation?.kind !== 'namespace') return [];
    const { once, change, client } = operation;
    const result = after.machine.replies.sessions.get(once.session)?.replies.get(once.request);
    if (result === undefined || 'errno' in result) return [];
    const to = 'to' in change ? ` to ${change.to}` : '';
    return [{ text: `${node} ${VERBS[change.f]} ${change.path}${to} for ${nodeNames[client]}`, importance: 3 }];
  });
}

const VERBS: Readonly<Record<NamespaceRequest['f'], string>> = {
  create: 'creates',
  mkdir: 'creates the directory',
  delete: 'deletes',
  rename: 'renames',
  'set-attributes': 'sets attributes of',
  snapshot: 'snapshots',
  truncate: 'truncates',
  undelete: 'restores',
};

function describeServers({ node, before, after, nodeNames }: NarratedEvent<MasterState>): Sentence[] {
  const sentences: Sentence[] = [];
  for (const [server, { session }] of after.leading?.servers ?? []) {
    if (before.leading?.servers.get(server)?.session !== session)
      sentences.push({ text: `${node} registers ${nodeNames[server]}`, importance: 2 });
  }
  for (const server of before.leading?.servers.keys() ?? []) {
    if (after.leading?.servers.has(server) === false)
      sentences.push({ text: `${node} declares ${nodeNames[server]} dead`, importance: 3 });
  }
  return sentences;
}

function describeVersions({ node, before, after }: NarratedEvent<MasterState>): Sentence[] {
  return [...after.machine.chunks.values()].flatMap(({ handle, version }): Sentence[] => {
    const previous = before.machine.chunks.get(handle);
    if (previous === undefined) return [{ text: `${node} creates chunk ${handle}`, importance: 1 }];
    if (previous.version === version) return [];
    return [{ text: `${node} raises chunk ${handle} to version ${version}`, importance: 2 }];
  });
}

function describeMessage(
  message: BarkfsMessage,
  receiver: string,
  { after: { machine, leading }, nodeNames }: NarratedEvent<MasterState>,
): string[] {
  switch (message.type) {
    case 'grant-lease':
      return [`makes ${receiver} the primary of chunk ${message.handle} at version ${message.version}`];
    case 'clone-chunk':
      return [
        `tells ${receiver} to copy chunk ${message.handle} at version ${message.version} from ${namesOf(message.sources, nodeNames)}`,
      ];
    case 'delete-replica':
      return [
        `tells ${receiver} to delete its replica of chunk ${message.handle} at version ${message.version}; it knows ${otherReplicas(message.handle, receiver, leading, nodeNames)}`,
      ];
    case 'chunk-found': {
      const { handle, version, replicas } = message;
      const places = namesOf(replicas, nodeNames) || 'no server';
      return [`tells ${receiver} that chunk ${handle}${fileOf(handle, machine)} at version ${version} is on ${places}`];
    }
    case 'unknown-session':
      return [`does not know the session of ${receiver}`];
    default:
      return [];
  }
}

/** Such as `others on cs1 (version 1), cs2 (version 2)`. */
function otherReplicas(
  handle: number,
  receiver: string,
  leading: MasterState['leading'],
  nodeNames: readonly string[],
): string {
  const others = (leading?.coordination.get(handle)?.replicas ?? [])
    .filter(({ server }) => nodeNames[server] !== receiver)
    .map(({ server, version }) => `${nodeNames[server]} (version ${version})`);
  return others.length === 0 ? 'no other' : `others on ${others.join(', ')}`;
}

/** Such as ` of /log`. Returns an empty string if no file has the chunk. */
function fileOf(handle: number, { namespace, chunks }: MasterState['machine']): string {
  const fileId = chunks.get(handle)?.fileId;
  const [path] = [...namespace].find(([, entry]) => entry.kind === 'file' && entry.fileId === fileId) ?? [];
  return path === undefined ? '' : ` of ${path}`;
}
