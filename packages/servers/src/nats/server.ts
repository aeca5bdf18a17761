/** A NATS server without JetStream: https://docs.nats.io/reference/reference-protocols/nats-protocol. */
import type { Server } from 'node:net';
import { listen, type ListenOptions } from '../listen.ts';
import { MAX_PAYLOAD_BYTES, NatsClient, type Subscription } from './client.ts';
import { matchesSubject } from './subjects.ts';

export interface Message {
  readonly subject: string;
  /** Where replies go. */
  readonly reply: string | undefined;
  readonly headers: Buffer | undefined;
  readonly payload: Buffer;
}

export class NatsServer {
  readonly subscriptions = new Set<Subscription>();

  /**
   * Delivers a message to all subscriptions, but to only one in each queue group. Returns whether there was one. `only`
   * limits the receivers to one client.
   */
  publish(message: Message, sender: NatsClient | undefined, only?: NatsClient): boolean {
    const groups = new Map<string, Subscription[]>();
    const receivers: Subscription[] = [];
    for (const subscription of this.subscriptions) {
      const { client, queue, subject } = subscription;
      if (!matchesSubject(subject, message.subject) || (only !== undefined && client !== only)) continue;
      if (client === sender && !client.hasEcho) continue;
      if (queue === undefined) receivers.push(subscription);
      else groups.set(queue, [...(groups.get(queue) ?? []), subscription]);
    }
    for (const members of groups.values()) receivers.push(members[Math.floor(Math.random() * members.length)]!);
    for (const subscription of receivers) subscription.client.deliver(subscription, message);
    return receivers.length > 0;
  }
}

export function startNats(options: ListenOptions): Server {
  const server = new NatsServer();
  let lastClientId = 0;
  return listen(options, (connection) => {
    lastClientId += 1;
    return new NatsClient(server, connection, {
      server_id: 'BARKSIM',
      server_name: 'barksim',
      version: '2.9.10',
      proto: 1,
      headers: true,
      max_payload: MAX_PAYLOAD_BYTES,
      client_id: lastClientId,
    });
  });
}
