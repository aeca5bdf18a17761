/** The program of a simulated Nats server. */
import { readSettings } from '../settings.ts';
import { startNats } from './server.ts';

startNats(readSettings());
