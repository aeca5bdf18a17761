// The transport and the workload that both packages share.
import { createSocket } from 'node:dgram';
import { hostname } from 'node:os';

export const self = hostname();
export const servers = process.env.SERVERS.split(',');

const socket = createSocket('udp4').bind(7000);
socket.on('error', (error) => console.error(error.message));
export const send = (to, message) => socket.send(JSON.stringify([self, message]), 7000, to);
export const receive = (handle) => socket.on('message', (data) => handle(...JSON.parse(data)));

let count = 0;
export const nextCommand = () => `${self}-${(count += 1)}`;
