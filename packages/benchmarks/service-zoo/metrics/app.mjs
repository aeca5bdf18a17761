// Reports its uptime to a StatsD collector.
import dgram from 'node:dgram';
import { lookup } from 'node:dns/promises';

const socket = dgram.createSocket('udp4');
let collector;

async function report() {
  collector ??= await lookup('collector', 4);
  socket.send(`uptime:${Math.round(process.uptime())}|g`, 8125, collector.address);
}

socket.on('error', (error) => console.error(error.message));
setInterval(() => report().catch((error) => console.error(error.message)), 1000);
