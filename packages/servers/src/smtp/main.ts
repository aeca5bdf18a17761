/** The program of `smtpServer`. */
import { readSettings } from '../settings.ts';
import { startSmtp } from './server.ts';

startSmtp(readSettings());
