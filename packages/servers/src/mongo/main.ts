/**
 * Prepares a MongoDB server's initial data: creates the replica set and the database user, watches the migration's
 * commands for errors, and inserts the scenario's seed documents.
 */
import {
  commandOf,
  describeCommand,
  describeResult,
  errorOf,
  MongoConversation,
  type BsonDocument,
  type MongoCommand,
} from '@barksim/wire/mongo';
import { buildImage, type MigrationProtocol } from '../images/migration.ts';
import type { LiveServer } from '../live/live-server.ts';
import { MEMBER_HOST } from './member-name.ts';
import { Monitor } from './monitor.ts';
import type { CompleteOptions } from './options.ts';

export interface ImageContent extends Pick<CompleteOptions, 'port' | 'database' | 'replicaSet'> {
  readonly user: string | undefined;
  readonly password: string | undefined;
  readonly collections: readonly (readonly [name: string, documents: readonly BsonDocument[]])[];
}

const NAMESPACE_EXISTS = 48;
/** Inserts are batched because a command is limited to 16 MB. */
const DOCUMENTS_PER_INSERT = 100;

export const MONGO_MIGRATION: MigrationProtocol<ImageContent> = {
  begin(server, { port, database, replicaSet, user, password }) {
    const monitor = monitorOf(server);
    const members = [{ _id: 0, host: `${MEMBER_HOST}:${port}` }];
    if (replicaSet !== false) run(monitor, 'admin', { replSetInitiate: { _id: replicaSet, members } });
    server.waitUntil(() => monitor.isPrimary());
    if (user === undefined) return;
    // Create the user in both databases, since a URL can select either one with `authSource`.
    for (const source of new Set(['admin', database]))
      run(monitor, source, { createUser: user, pwd: password, roles: [{ role: 'root', db: 'admin' }] });
  },
  follow(onReply) {
    const conversation = new MongoConversation({
      onReply: (command, reply) => onReply(errorOf(reply) && ((output) => explainFailure(command, reply, output))),
    });
    return {
      fromClient: (bytes) => conversation.fromClient(bytes),
      fromServer: (bytes) => conversation.fromServer(bytes),
      describeRunning: () => conversation.pending.map(describeCommand)[0],
    };
  },
  end(server, { database, collections }) {
    const monitor = monitorOf(server);
    for (const [name, documents] of collections) {
      run(monitor, database, { create: name });
      for (let at = 0; at < documents.length; at += DOCUMENTS_PER_INSERT)
        run(monitor, database, { insert: name, documents: documents.slice(at, at + DOCUMENTS_PER_INSERT) });
    }
  },
  stopSignal: 'SIGTERM',
};

function monitorOf(server: LiveServer): Monitor {
  return new Monitor(server.link, { waitUntil: (isDone) => server.waitUntil(isDone) });
}

function run(monitor: Monitor, database: string, command: BsonDocument): void {
  const reply = monitor.ask(database, command)!;
  const error = errorOf(reply);
  if (error === undefined || error.code === NAMESPACE_EXISTS) return;
  throw new Error(`mongoServer() cannot run ${describeCommand(commandOf(command))}: ${describeResult(reply)}`);
}

/** Describes a failed command, because some tools fail without printing the server's error. */
function explainFailure(command: MongoCommand, reply: BsonDocument, output: string): string {
  if (command.role === 'login') return ' Its login failed: give mongoServer() the `user` and `password` from its URL.';
  if (output.includes(errorOf(reply)!.message)) return '';
  return ` The last command that failed: ${describeCommand(command)} -> ${describeResult(reply)}.`;
}

export default (): Promise<void> => buildImage(MONGO_MIGRATION);
