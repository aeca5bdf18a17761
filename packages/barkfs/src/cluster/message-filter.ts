/**
 * Validates messages before they reach a node's program. Checks the sender's and receiver's roles, and the type and
 * range of each field. It can't detect a malicious node that sends well-formed messages.
 */
import type { BarkfsMessage, RaftMessage } from 'barkfs/nodes';
import type { NodeOptions } from 'barksim/host';
import type { BarkfsCluster, Role } from './cluster-folder.ts';

interface Bounds {
  readonly nodes: BarkfsCluster['nodes'];
  readonly chunkBytes: number;
}

type Check = (value: any, bounds: Bounds) => boolean;
type Fields = Readonly<Record<string, Check>>;
type Route = `${Role}>${Role}`;
type Rule = readonly [routes: readonly Route[], fields: Fields];

const integer: Check = (value) => Number.isSafeInteger(value);
const natural: Check = (value) => Number.isSafeInteger(value) && value >= 0;
const flag: Check = (value) => typeof value === 'boolean';
const text: Check = (value) => typeof value === 'string';
const node: Check = (value, bounds) => natural(value, bounds) && value < bounds.nodes.length;
const master: Check = (value, bounds) => node(value, bounds) && bounds.nodes[value]!.role === 'master';
const nodeOrNone: Check = (value, bounds) => value === -1 || node(value, bounds);
const inChunk: Check = (value, bounds) => natural(value, bounds) && value <= bounds.chunkBytes;
const payload: Check = (value, bounds) =>
  (typeof value === 'string' || value instanceof Uint8Array) && value.length <= bounds.chunkBytes;

function oneOf(...values: readonly unknown[]): Check {
  return (value) => values.includes(value);
}

function optional(check: Check): Check {
  return (value, bounds) => value === undefined || check(value, bounds);
}

function either(...checks: readonly Check[]): Check {
  return (value, bounds) => checks.some((check) => check(value, bounds));
}

function both(first: Check, second: Check): Check {
  return (value, bounds) => first(value, bounds) && second(value, bounds);
}

function listOf(check: Check): Check {
  return (value, bounds) => Array.isArray(value) && value.every((item) => check(item, bounds));
}

function record(fields: Fields): Check {
  return (value, bounds) => typeof value === 'object' && value !== null && !invalidField(fields, value, bounds);
}

function invalidField(fields: Fields, value: any, bounds: Bounds): string | undefined {
  for (const name in fields) if (!fields[name]!(value[name], bounds)) return name;
  return undefined;
}

const CALL = { request: integer };
const ONCE = { ...CALL, session: integer, firstOpen: integer };
const CHUNK = { handle: natural, version: natural };
const PUSH = { ...CALL, client: node };
const DATA = { data: payload, pushed: optional(record(PUSH)) };
const REPORT = { session: integer, sentAt: integer };
const ORDER = { session: integer, term: natural };
const BLOCKS = listOf(inChunk);
const REPLICA = { ...CHUNK, digest: integer, corruptBlocks: BLOCKS };
const REPLICAS = listOf(record(REPLICA));
const LOCATION = {
  ...CHUNK,
  index: integer,
  fileId: natural,
  primary: nodeOrNone,
  replicas: listOf(node),
  lostBlocks: BLOCKS,
  chunkCount: natural,
};
const ATTRIBUTES: Check = (value, bounds) => record({})(value, bounds) && listOf(text)(Object.values(value), bounds);
const CONDITION = record({ onlyIf: optional(record({ path: text, fileId: natural })) });
const CHANGE = either(
  record({ f: oneOf('create', 'mkdir', 'delete', 'undelete'), path: text, to: oneOf(undefined) }),
  record({ f: oneOf('rename', 'snapshot'), path: text, to: text, attributes: optional(ATTRIBUTES) }),
  record({ f: oneOf('set-attributes'), path: text, to: oneOf(undefined), attributes: ATTRIBUTES }),
  record({ f: oneOf('truncate'), path: text, to: oneOf(undefined), length: optional(natural) }),
);

const MASTER_REQUEST: Route[] = ['gateway>master'];
const MASTER_REPLY: Route[] = ['master>gateway'];
const CHUNK_REQUEST: Route[] = ['gateway>chunkserver'];
const CHUNK_REPLY: Route[] = ['chunkserver>gateway'];
const PEERS: Route[] = ['chunkserver>chunkserver'];
const SERVER_REPORT: Route[] = ['chunkserver>master'];
const SERVER_ORDER: Route[] = ['master>chunkserver'];
const MASTERS: Route[] = ['master>master'];

const BARKFS_RULES: Readonly<Record<BarkfsMessage['type'], Rule>> = {
  'open-session': [MASTER_REQUEST, CALL],
  'change-namespace': [MASTER_REQUEST, { ...ONCE, change: both(CHANGE, CONDITION) }],
  drain: [MASTER_REQUEST, { ...ONCE, server: node, isDraining: flag }],
  'purge-orphans': [MASTER_REQUEST, ONCE],
  'replace-master': [MASTER_REQUEST, { ...CALL, leaving: master, joining: master }],
  'ask-report': [
    MASTER_REQUEST,
    { ...CALL, subject: oneOf('damaged-files', 'deleted-files', 'backup'), id: text, offset: natural },
  ],
  'query-namespace': [MASTER_REQUEST, { ...CALL, query: oneOf('list', 'stat'), path: text }],
  'find-locations': [
    MASTER_REQUEST,
    { ...CALL, path: text, index: natural, following: natural, failedVersion: natural },
  ],
  'find-primary': [
    MASTER_REQUEST,
    { ...CALL, path: text, index: either(natural, oneOf(-1)), after: natural, failedVersion: natural },
  ],
  'session-opened': [MASTER_REPLY, { ...CALL, session: integer }],
  'session-closed': [MASTER_REPLY, { ...CALL, session: integer }],
  'namespace-result': [MASTER_REPLY, { ...CALL, result: record({}) }],
  'drain-result': [MASTER_REPLY, { ...CALL, replicasLeft: either(natural, oneOf(null)) }],
  'operator-result': [MASTER_REPLY, { ...CALL, isRefused: flag }],
  'report-piece': [MASTER_REPLY, { ...CALL, id: text, offset: natural, text, isLast: flag }],
  'chunk-found': [MASTER_REPLY, { ...CALL, ...LOCATION, following: listOf(record(LOCATION)) }],
  'chunk-not-found': [MASTER_REPLY, { ...CALL, errno: text }],
  overloaded: [[...MASTER_REPLY, ...CHUNK_REPLY], CALL],
  'other-master': [[...MASTER_REPLY, ...SERVER_ORDER], { ...CALL, leader: nodeOrNone }],
  'push-data': [
    [...CHUNK_REQUEST, ...PEERS],
    { ...PUSH, offset: inChunk, data: payload, length: inChunk, chain: listOf(node) },
  ],
  read: [CHUNK_REQUEST, { ...CALL, ...CHUNK, offset: inChunk, length: inChunk, isLeased: flag }],
  write: [CHUNK_REQUEST, { ...ONCE, ...CHUNK, ...DATA, offset: inChunk }],
  append: [CHUNK_REQUEST, { ...ONCE, ...CHUNK, ...DATA }],
  verify: [CHUNK_REQUEST, { ...CALL, isStart: flag }],
  'verify-result': [CHUNK_REPLY, { ...CALL, replicasLeft: natural, corruptReplicas: natural }],
  'data-pushed': [CHUNK_REPLY, CALL],
  'read-reply': [CHUNK_REPLY, { ...CALL, ...CHUNK, offset: inChunk, chunkLength: inChunk, data: payload }],
  'read-refused': [CHUNK_REPLY, { ...CALL, reason: text }],
  'mutation-reply': [CHUNK_REPLY, { ...CALL, ...CHUNK, outcome: text, serial: integer, offset: integer }],
  mutation: [
    PEERS,
    {
      mutation: record({ ...CHUNK, ...DATA, serial: natural, kind: oneOf('write', 'append', 'pad'), offset: inChunk }),
    },
  ],
  'mutation-ack': [PEERS, { ...CHUNK, serial: natural, applied: flag }],
  'pull-chunk': [PEERS, { ...CHUNK, offset: inChunk }],
  'chunk-copy': [PEERS, { ...CHUNK, offset: inChunk, data: payload, length: inChunk }],
  register: [
    SERVER_REPORT,
    {
      sentAt: integer,
      replicas: REPLICAS,
      leases: listOf(record({ ...CHUNK, secondaries: listOf(node) })),
      rack: integer,
      freeBytes: natural,
    },
  ],
  heartbeat: [
    SERVER_REPORT,
    { ...REPORT, acceptedAt: integer, changed: REPLICAS, extend: listOf(record(CHUNK)), freeBytes: natural },
  ],
  'version-adopted': [SERVER_REPORT, { ...REPORT, ...REPLICA }],
  'lease-held': [SERVER_REPORT, { ...CHUNK, session: integer }],
  'chunk-cloned': [SERVER_REPORT, { ...REPORT, ...REPLICA }],
  'replica-deleted': [SERVER_REPORT, { ...REPORT, handle: natural }],
  registered: [SERVER_ORDER, { ...ORDER, acceptedAt: integer }],
  'unknown-session': [SERVER_ORDER, { ...ORDER, acceptedAt: integer }],
  'heartbeat-reply': [SERVER_ORDER, { ...ORDER, sentAt: integer, extended: listOf(record(CHUNK)) }],
  'adopt-version': [
    SERVER_ORDER,
    {
      ...ORDER,
      ...CHUNK,
      create: flag,
      origin: optional(record({ source: natural, copiedBytes: natural, minLength: inChunk })),
    },
  ],
  'grant-lease': [SERVER_ORDER, { ...ORDER, ...CHUNK, secondaries: listOf(node) }],
  'clone-chunk': [SERVER_ORDER, { ...ORDER, ...CHUNK, sources: listOf(node) }],
  'delete-replica': [SERVER_ORDER, { ...ORDER, handle: natural, version: integer, corruptAt: optional(integer) }],
};

const TERM = { term: natural };
const LOG_END = { ...TERM, lastLogIndex: integer, lastLogTerm: integer };
const MEMBER = { ...TERM, memberSession: integer };
const SNAPSHOT_END = { lastIndex: natural, lastTerm: integer };

/** Validation rules for Raft messages. Raft's client and operator messages are omitted: BarkFS never sends them. */
const RAFT_RULES: Readonly<Partial<Record<RaftMessage['type'], Rule>>> = {
  'request-vote': [MASTERS, LOG_END],
  vote: [MASTERS, { ...TERM, granted: flag }],
  'pre-vote-request': [MASTERS, { ...LOG_END, round: integer }],
  'pre-vote': [MASTERS, { ...TERM, round: integer, granted: flag }],
  'append-entries': [
    MASTERS,
    {
      ...MEMBER,
      prevLogIndex: natural,
      prevLogTerm: integer,
      leaderCommit: natural,
      entries: listOf(record({ ...TERM, client: integer })),
    },
  ],
  'append-reply': [
    MASTERS,
    {
      ...MEMBER,
      success: flag,
      prevLogIndex: integer,
      matchIndex: integer,
      conflictTerm: integer,
      conflictIndex: integer,
    },
  ],
  'entries-lost': [MASTERS, { ...MEMBER, lastLogIndex: integer }],
  'install-snapshot': [
    MASTERS,
    { ...MEMBER, snapshot: record({ ...SNAPSHOT_END, configuration: record({}), sessions: listOf(record({})) }) },
  ],
  'install-snapshot-chunk': [MASTERS, { ...MEMBER, ...SNAPSHOT_END, offset: natural, data: text, isLast: flag }],
  'snapshot-chunk-reply': [MASTERS, { ...MEMBER, ...SNAPSHOT_END, offset: integer, nextOffset: integer }],
  'snapshot-reply': [MASTERS, { ...MEMBER, matchIndex: integer }],
  'timeout-now': [MASTERS, { ...TERM, lastLogIndex: integer }],
  'read-round': [MASTERS, { ...TERM, round: integer }],
  'read-round-reply': [MASTERS, { ...TERM, round: integer }],
};

const RULES = new Map<unknown, Rule>(Object.entries({ ...BARKFS_RULES, ...RAFT_RULES }));

/** Creates a validator for messages sent to the `receiver` role. It returns the reason if a message is invalid. */
export function messageFilterOf(
  { nodes }: Pick<BarkfsCluster, 'nodes'>,
  receiver: Role,
  chunkBytes: number,
): NonNullable<NodeOptions['refusalOf']> {
  const bounds = { nodes, chunkBytes };
  const routeFrom = nodes.map(({ role }): Route => `${role}>${receiver}`);
  return (message, from) => {
    const rule = RULES.get(message.type);
    if (rule === undefined) return 'the message has an unknown type';
    const [routes, fields] = rule;
    if (!routes.includes(routeFrom[from]!))
      return `a ${nodes[from]!.role} must not send ${message.type} to a ${receiver}`;
    const invalid = invalidField(fields, message, bounds);
    return invalid && `the ${invalid} field of ${message.type} is invalid`;
  };
}
