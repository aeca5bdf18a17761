// Runs one role of a protocol from protocols.mjs over UDP. Node `n1` has the first role, `n2` the second, and so on.
import dgram from 'node:dgram';
import fs from 'node:fs';
import os from 'node:os';
import { always } from 'barksim/inside';
import { serve } from '../stores/serve.mjs';
import { PROTOCOLS, startRole, TICK_MILLIS } from './protocols.mjs';

const UDP_PORT = 7001;
const { O_CREAT, O_DSYNC, O_WRONLY } = fs.constants;

const protocol = PROTOCOLS[process.env.CASE];
const hostOf = (role) => `n${Object.keys(protocol).indexOf(role) + 1}`;
const [, role] = Object.entries(protocol).find(([name]) => hostOf(name) === os.hostname());
const socket = dgram.createSocket('udp4').on('error', () => {});
const io = {
  isBuggy: process.env.VARIANT === 'buggy',
  bootId: 1 + Math.floor(Math.random() * 1e9),
  wallMillis: () => Date.now(),
  monotonicMillis: () => Number(process.hrtime.bigint() / 1_000_000n),
  send: (to, message) => socket.send(JSON.stringify(message), UDP_PORT, hostOf(to), () => {}),
  save: (number) => fs.writeFileSync('saved', String(number).padEnd(20), { flag: O_WRONLY | O_CREAT | O_DSYNC }),
  load: () => (fs.existsSync('saved') && Number(fs.readFileSync('saved', 'utf8'))) || 0,
  check: (holds) => always(holds, process.env.PROMISE, 'the mistake did harm'),
};

const state = startRole(role, io);
socket.bind(UDP_PORT).on('message', (bytes) => {
  const message = JSON.parse(bytes);
  role.on[message.type](state, message, io);
});
setInterval(() => role.tick?.(state, io), TICK_MILLIS);
// The test only asks whether the node is up.
serve(() => 0);
