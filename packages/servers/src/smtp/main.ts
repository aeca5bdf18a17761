/** The entry point for `smtpServer`. */
import { readSettings } from '../process/settings.ts';
import { startSmtp } from './server.ts';

startSmtp(readSettings());
