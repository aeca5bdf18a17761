/** The program of a simulated Redis server. */
import { readSettings } from '../process/settings.ts';
import { startRedis } from './server.ts';

startRedis(readSettings());
