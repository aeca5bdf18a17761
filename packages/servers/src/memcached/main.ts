/** The program of a simulated Memcached server. */
import { readSettings } from '../settings.ts';
import { startMemcached } from './server.ts';

startMemcached(readSettings());
