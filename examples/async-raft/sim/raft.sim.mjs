import { defineScenario, durableFile, nodeProcess } from 'barksim';
import { raftKit } from 'barksim/raft';
import { parseLog } from '../src/storage.mjs';

const disk = {
  hardState: (durable) => JSON.parse(durableFile(durable, 'meta.json') ?? 'null'),
  termAt: (durable, index) => parseLog(durableFile(durable, 'log.jsonl')?.toString() ?? '')[index - 1]?.term,
};

function describe(path, request, reply) {
  const { term } = reply ?? request;
  if (path.endsWith('/vote')) {
    if (reply) return { type: 'vote', term, granted: reply.granted };
    return { type: 'request-vote', term, lastLogIndex: request.lastIndex, lastLogTerm: request.lastTerm };
  }
  const { previous, previousTerm, entries } = request;
  if (reply) return { type: 'append-reply', term, success: reply.success, matchIndex: previous + entries.length };
  return { type: 'append-entries', term, prevLogIndex: previous, prevLogTerm: previousTerm };
}

// For HTTP and gRPC, barksim pairs each reply with its request.
const ofCall = ({ path, json, request }) => (request ? describe(path, request.json, json) : describe(path, json));

// For UDP and TCP, we pair them by id. The key includes both nodes, because all nodes share `memory`.
function ofEnvelope({ from, to, json, memory }) {
  const isRequest = json.path !== undefined;
  const key = isRequest ? `${from} ${to} ${json.id}` : `${to} ${from} ${json.id}`;
  if (isRequest) memory.set(key, json);
  const { path, body } = memory.get(key);
  return describe(path, body, isRequest ? undefined : json.body);
}

function scenario(name, TRANSPORT, message, ELECTION_MILLIS = '150') {
  const env = ({ peers }) => ({ SERVERS: peers.join(), TRANSPORT, ELECTION_MILLIS });
  const ids = { n1: 0, n2: 1, n3: 2 };
  return defineScenario({
    name,
    // Nodes exit on purpose after a disk error. An uncaught error still fails the run.
    nodes: { n: [3, nodeProcess('./sim/server.mjs', { env, onError: 'report' })] },
    duration: '5s',
    checks: [raftKit({ group: 'n', view: (state) => state.exposed.raft, ids, disk, message })],
  });
}

export const udp = scenario('udp', 'udp', ofEnvelope);
export const tcp = scenario('tcp', 'tcp', ofEnvelope);
export const http = scenario('http', 'http', ofCall);
export const grpc = scenario('grpc', 'grpc', ofCall);
export const longTimeouts = scenario('long-timeouts', 'udp', ofEnvelope, '1500');
