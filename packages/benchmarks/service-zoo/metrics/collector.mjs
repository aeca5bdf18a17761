// Receives metrics.
import dgram from 'node:dgram';
import { watchdog } from '../lib/watchdog.mjs';

dgram.createSocket('udp4').on('message', watchdog(3000)).bind(8125);
