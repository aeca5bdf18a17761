/** A mail server that delivers nothing. It keeps its mails in memory, without their attachments. */
import http from 'node:http';
import { buffer } from 'node:stream/consumers';
import { callbackify } from 'node:util';
import PostalMime from 'postal-mime';
import { SMTPServer, type SMTPServerSession } from 'smtp-server';
import { MAILS_PORT, type Mail, type SmtpOptions } from './contract.ts';

export function startSmtp({ port = 587, secure = port === 465 }: SmtpOptions): void {
  const mails: Mail[] = [];
  const server = new SMTPServer({
    secure,
    authOptional: true,
    allowInsecureAuth: true,
    authMethods: ['PLAIN', 'LOGIN', 'CRAM-MD5', 'XOAUTH2'],
    disableReverseLookup: true,
    onAuth: (_login, _session, done) => done(null, { user: 'anyone' }),
    onData: callbackify(async (stream: NodeJS.ReadableStream, session: SMTPServerSession) => {
      mails.push(await readMail(stream, session));
    }),
  });
  // The errors of single connections arrive here.
  server.on('error', () => {});
  server.listen(port);
  serveMails(mails);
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
