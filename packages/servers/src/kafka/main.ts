/** The program of a simulated Kafka server. */
import { readSettings } from '../process/settings.ts';
import { startKafka } from './server.ts';

startKafka(readSettings());
