/** TLS support for real PostgreSQL clients. */
import type net from 'node:net';
import type { SecureContext } from 'node:tls';
import { offerTls } from '../process/postgres-tls.ts';

let context: Promise<SecureContext | undefined> | undefined;

/** Lets a PostgreSQL client upgrade to TLS. Borrows the self-signed certificate from the `smtp-server` package. */
export async function offerLiveTls(client: net.Socket, serve: (plain: net.Socket) => void): Promise<void> {
  context ??= import('smtp-server').then(({ SMTPServer }) => new SMTPServer({ logger: false }).secureContext.get('*'));
  offerTls(
    client.on('error', () => {}),
    serve,
    await context,
  );
}
