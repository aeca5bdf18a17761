/** An MQTT broker. With `PATCHED`, it does not lose track of messages. */
import net from 'node:net';
import { Aedes } from 'aedes';

const broker = await Aedes.createBroker();
if (process.env['PATCHED'] !== undefined) {
  const { persistence } = broker as unknown as { persistence: Persistence };
  const update = persistence.outgoingUpdate.bind(persistence);
  // Records of PUBREL packets have no broker id, so all of them are taken for the same one.
  persistence.outgoingUpdate = (client, packet) =>
    update(client, { ...packet, brokerId: packet.brokerId ?? `pubrel ${packet.messageId}` });
}
net.createServer(broker.handle as (socket: net.Socket) => void).listen(1_883);

interface StoredPacket {
  readonly brokerId?: string;
  readonly messageId?: number;
}

interface Persistence {
  outgoingUpdate(client: object, packet: StoredPacket): unknown;
}
