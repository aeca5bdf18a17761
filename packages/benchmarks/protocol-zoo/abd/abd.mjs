// Quorum registers over UDP (Attiya, Bar-Noy and Dolev, 1995). Each peer is a replica and can read or write any key.
import { randomUUID } from 'node:crypto';
import { createSocket } from 'node:dgram';
import fs from 'node:fs';
import { EMPTY, isNewer } from './versions.mjs';

const PORT = 7000;
const peers = process.env.PEERS.split(',');
const socket = createSocket('udp4').on('error', () => {});
const calls = new Map();

function orExit(useDisk) {
  try {
    return useDisk();
  } catch (error) {
    console.error('the disk has failed:', error.message);
    return process.exit(1);
  }
}

function load() {
  // The previous process may have died between its rename and its sync.
  fs.fsyncSync(directory);
  return fs.readdirSync('.').includes('registers.json') ? JSON.parse(fs.readFileSync('registers.json', 'utf8')) : {};
}

function save(key, register) {
  fs.writeFileSync('registers.new', JSON.stringify({ ...registers, [key]: register }), { flush: true });
  fs.renameSync('registers.new', 'registers.json');
  fs.fsyncSync(directory);
  registers[key] = register;
}

const directory = orExit(() => fs.openSync('.'));
export const registers = orExit(load);

socket.bind(PORT).on('message', (data, { address }) => {
  const { type, id, key, register } = JSON.parse(data);
  const own = registers[key] ?? EMPTY;
  if (type === 'query') {
    socket.send(JSON.stringify({ type: 'found', id, register: own }), PORT, address);
  } else if (type === 'store') {
    if (isNewer(register, own)) orExit(() => save(key, register));
    socket.send(JSON.stringify({ type: 'stored', id }), PORT, address);
  } else {
    calls.get(id)?.(register);
  }
});

/** Retries a request until a majority replies. Uses a separate request id per peer, because addresses can change. */
async function askMajority(request) {
  const ids = peers.map(() => randomUUID());
  const send = () => peers.forEach((peer, at) => socket.send(JSON.stringify({ ...request, id: ids[at] }), PORT, peer));
  const timer = setInterval(send, 50);
  const replies = [];
  await new Promise((resolve) => {
    for (const id of ids) {
      calls.set(id, (register) => {
        calls.delete(id);
        replies.push(register);
        if (2 * replies.length > peers.length) resolve();
      });
    }
    send();
  });
  clearInterval(timer);
  for (const id of ids) calls.delete(id);
  return replies;
}

async function findNewest(key) {
  const replies = await askMajority({ type: 'query', key });
  return replies.reduce((newest, register) => (isNewer(register, newest) ? register : newest));
}

export async function get(key) {
  const newest = await findNewest(key);
  await askMajority({ type: 'store', key, register: newest });
  return newest.value;
}

/** Returns the value with its version. */
export async function put(key, value) {
  const { counter } = await findNewest(key);
  const register = { counter: counter + 1, writer: randomUUID(), value };
  await askMajority({ type: 'store', key, register });
  return register;
}
