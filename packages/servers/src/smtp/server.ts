/** A mail server that stores emails in memory, without attachments, instead of delivering them. */
import http from 'node:http';
import { buffer } from 'node:stream/consumers';
import { callbackify } from 'node:util';
import type { DataSource } from '@barksim/services/internal';
import PostalMime from 'postal-mime';
import { SMTPServer, type SMTPServerSession } from 'smtp-server';
import { DEFAULT_SMTP_PORT, MAILS_PORT, type Mail, type SmtpOptions } from './contract.ts';

export function startSmtp(options: SmtpOptions): void {
  const mails: Mail[] = [];
  createServer(options, (mail) => mails.push(mail)).listen(options.port ?? DEFAULT_SMTP_PORT);
  serveMails(mails);
  // barksim reads this to compare runs.
  const data: DataSource = { readTables: () => ({ mails: mails.map((mail) => ({ ...mail })) }) };
  Reflect.set(process, Symbol.for('barksim.data'), data);
}

export function createServer(
  { port, secure = port === 465, login = true }: SmtpOptions,
  onMail: (mail: Mail) => void,
): SMTPServer {
  const server = new SMTPServer({
    secure,
    disabledCommands: login ? [] : ['AUTH'],
    authOptional: true,
    allowInsecureAuth: true,
    authMethods: ['PLAIN', 'LOGIN', 'CRAM-MD5', 'XOAUTH2'],
    disableReverseLookup: true,
    // Turns off the warning about the built-in certificate.
    logger: false,
    onAuth: (_login, _session, done) => done(null, { user: 'anyone' }),
    onData: callbackify(async (stream: NodeJS.ReadableStream, session: SMTPServerSession) => {
      onMail(await readMail(stream, session));
    }),
  });
  // Ignore errors from individual connections.
  server.on('error', () => {});
  return server;
}

async function readMail(stream: NodeJS.ReadableStream, { envelope }: SMTPServerSession): Promise<Mail> {
  const from = envelope.mailFrom ? envelope.mailFrom.address : '';
  const to = envelope.rcptTo.map(({ address }) => address);
  const { subject = '', text = '', html = '' } = await PostalMime.parse(await buffer(stream));
  return { from, to, subject, text, html };
}

function serveMails(mails: readonly Mail[]): void {
  const server = http.createServer(({ method, url }, response) => {
    if (method !== 'GET' || url !== '/mails') response.writeHead(404).end('expected GET /mails');
    else response.setHeader('content-type', 'application/json').end(JSON.stringify(mails));
  });
  server.listen(MAILS_PORT);
}
