import type { Call, CommandTable } from '../command.ts';
import type { SubscriptionKind } from '../client.ts';
import { matchesGlob } from '../glob.ts';
import { RedisError, type Reply } from '../reply.ts';

/** The client gets one reply for each channel. */
const subscribeCommand =
  (kind: SubscriptionKind) =>
  ({ client }: Call, ...names: string[]): undefined => {
    for (const name of names) {
      client.subscriptions[kind].add(name);
      client.push([`${kind}subscribe`, name, client.subscriptionCount(kind)]);
    }
  };

const unsubscribeCommand =
  (kind: SubscriptionKind) =>
  ({ client }: Call, ...names: string[]): undefined => {
    const subscriptions = client.subscriptions[kind];
    const removed: readonly (string | null)[] = names.length > 0 ? names : [...subscriptions];
    for (const name of removed.length > 0 ? removed : [null]) {
      if (name !== null) subscriptions.delete(name);
      client.push([`${kind}unsubscribe`, name, client.subscriptionCount(kind)]);
    }
  };

/** Returns the number of subscriptions that got the message. */
function publish({ server }: Call, channel: string, message: string): number {
  let count = 0;
  for (const client of server.clients) {
    if (client.subscriptions[''].has(channel)) {
      client.push(['message', channel, message]);
      count += 1;
    }
    for (const pattern of client.subscriptions.p) {
      if (!matchesGlob(pattern, channel)) continue;
      client.push(['pmessage', pattern, channel, message]);
      count += 1;
    }
  }
  return count;
}

function publishToShard({ server }: Call, channel: string, message: string): number {
  const receivers = [...server.clients].filter(({ subscriptions }) => subscriptions.s.has(channel));
  for (const client of receivers) client.push(['smessage', channel, message]);
  return receivers.length;
}

function inspect({ server }: Call, subcommand: string, ...args: string[]): Reply {
  const clients = [...server.clients];
  const kind = subcommand.toLowerCase().startsWith('shard') ? 's' : '';
  const channels = clients.flatMap(({ subscriptions }) => [...subscriptions[kind]]);
  switch (subcommand.toLowerCase().replace(/^shard/, '')) {
    case 'channels':
      return [...new Set(channels)].filter((channel) => matchesGlob(args[0] ?? '*', channel));
    case 'numsub':
      return args.flatMap((name) => [name, channels.filter((channel) => channel === name).length]);
    case 'numpat':
      return new Set(clients.flatMap(({ subscriptions }) => [...subscriptions.p])).size;
    default:
      throw new RedisError(`ERR unknown subcommand '${subcommand}'. Try PUBSUB HELP.`);
  }
}

export const PUB_SUB_COMMANDS: CommandTable = {
  subscribe: [-2, subscribeCommand('')],
  psubscribe: [-2, subscribeCommand('p')],
  ssubscribe: [-2, subscribeCommand('s')],
  unsubscribe: [-1, unsubscribeCommand('')],
  punsubscribe: [-1, unsubscribeCommand('p')],
  sunsubscribe: [-1, unsubscribeCommand('s')],
  publish: [3, publish],
  spublish: [3, publishToShard],
  pubsub: [-2, inspect],
};
