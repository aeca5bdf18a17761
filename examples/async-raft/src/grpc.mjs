// A unary gRPC transport. Messages are JSON, so no .proto file is needed.
import grpc from '@grpc/grpc-js';

const encode = (value) => Buffer.from(JSON.stringify(value));
const decode = (bytes) => JSON.parse(bytes);
const OPTIONS = {
  'grpc.initial_reconnect_backoff_ms': 100,
  'grpc.max_reconnect_backoff_ms': 200,
  // A deadline only ends its call. Without pings, a dead connection stays in use until TCP gives up after 15 minutes.
  'grpc.keepalive_time_ms': 1000,
  'grpc.keepalive_timeout_ms': 1000,
};
const clients = new Map();

export function serve(handle) {
  const server = new grpc.Server();
  for (const path of ['/vote', '/append']) {
    const onCall = async ({ request }, reply) => reply(null, await handle(path, request));
    server.register(`/Raft${path}`, onCall, encode, decode, 'unary');
  }
  server.bindAsync('0.0.0.0:7000', grpc.ServerCredentials.createInsecure(), (error) => {
    if (error) throw error;
  });
}

export function call(host, path, body) {
  if (!clients.has(host))
    clients.set(host, new grpc.Client(`${host}:7000`, grpc.credentials.createInsecure(), OPTIONS));
  return new Promise((resolve, reject) => {
    const onReply = (error, reply) => (error ? reject(error) : resolve(reply));
    clients.get(host).makeUnaryRequest(`/Raft${path}`, encode, decode, body, { deadline: Date.now() + 100 }, onReply);
  });
}
