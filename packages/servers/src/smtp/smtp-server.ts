import type net from 'node:net';
import { stub, type NodeProcess } from '@barksim/services/internal';
import { checkArguments, ContractError, rememberCaller } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { serverProcess } from '../process/server-process.ts';
import { DEFAULT_SMTP_PORT, MAILS_PORT, type Mail, type SmtpOptions } from './contract.ts';

/** Describes how to start the mail server for real clients. This is stored in the node's `live` field. */
export interface LiveSmtpSetup {
  readonly kind: 'smtp';
  readonly port: number;
  /** Starts the server and returns a function that serves a real client's connection. */
  start(onMail: (mail: Mail) => void): Promise<(client: net.Socket) => void>;
}

/**
 * A mail server that accepts any login and any recipient, on port 587 by default. `http://NODE:8025/mails` returns the
 * received emails as JSON, oldest first. Faults affect its connections, but it never crashes or loses an email.
 *
 * @example
 * import { smtpServer } from 'barksim/servers';
 *
 * const nodes = { mail: smtpServer({ port: 1025 }) };
 */
export function smtpServer(options: SmtpOptions = {}): NodeProcess {
  checkArguments(rememberCaller(smtpServer), () => {
    const schema = s.object<SmtpOptions>({ port: s.port, secure: s.trueOrFalse, login: s.trueOrFalse });
    s.checkOptions(options, schema, 'smtpServer()');
    if (options.port === MAILS_PORT)
      throw new ContractError(`smtpServer() lists emails on port ${MAILS_PORT}: use another port for SMTP`);
  });
  const live: LiveSmtpSetup = {
    kind: 'smtp',
    port: options.port ?? DEFAULT_SMTP_PORT,
    async start(onMail) {
      const { server } = (await import('./server.ts')).createServer(options, onMail);
      return (client) => server.emit('connection', client);
    },
  };
  const server = serverProcess(new URL('../../dist/smtp/main.js', import.meta.url), () => options);
  return stub(Object.assign(server, { live }));
}
