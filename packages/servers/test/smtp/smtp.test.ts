/** The mail server, with nodemailer as its client. */
import { expect, it } from 'vitest';
import { sampled } from '../../../../testing/test-kit.ts';
import { smtpServer } from '../../src/index.ts';
import { printedBy } from '../run-client.ts';

const auth = { user: 'shop', pass: 'secret' };
const html = `<a href="http://shop/orders?item=${'a'.repeat(80)}">Bestätigen</a>`;

const CLIENTS = [
  ['no login', { port: 1025 }, {}],
  ['a login without TLS', { port: 25 }, { auth, ignoreTLS: true }],
  ['STARTTLS', { port: 587 }, { auth, requireTLS: true }],
  ['TLS', { port: 465 }, { auth }],
  ['TLS on another port', { port: 2465, secure: true }, { auth }],
] as const;

it.each(sampled(CLIENTS, 1))(
  'lists the decoded emails from a client with %s, oldest first',
  async (_name, options, ofClient) => {
    const program = `
    import nodemailer from 'nodemailer';
    const transport = nodemailer.createTransport(${JSON.stringify({ host: 'server', ...options, ...ofClient })});
    const addresses = { from: 'Shop <shop@example.com>', to: 'ann@example.com' };
    await transport.sendMail({ ...addresses, subject: 'Grüße', html: ${JSON.stringify(html)} });
    await transport.sendMail({ ...addresses, bcc: 'bob@example.com', text: 'paid' });
    console.log(await (await fetch('http://server:8025/mails')).text());`;
    const [mails] = await printedBy(program, smtpServer(options), options.port, []);
    expect(JSON.parse(mails!)).toEqual([
      { from: 'shop@example.com', to: ['ann@example.com'], subject: 'Grüße', text: '', html: `${html}\n` },
      { from: 'shop@example.com', to: ['ann@example.com', 'bob@example.com'], subject: '', text: 'paid\n', html: '' },
    ]);
  },
);

it('is a stub, so faults never crash it', () => {
  expect(smtpServer().isStub).toBe(true);
});
