/** The program of a simulated Redis server. */
import { readSettings } from '../settings.ts';
import { startRedis } from './server.ts';

startRedis(readSettings());
