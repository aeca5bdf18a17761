/** An MQTT broker. Setting `PATCHED` fixes the bug that makes it lose messages. */
import net from 'node:net';
import { Aedes } from 'aedes';

const broker = await Aedes.createBroker();
if (process.env['PATCHED'] !== undefined) {
  const { persistence } = broker as unknown as { persistence: Persistence };
  const update = persistence.outgoingUpdate.bind(persistence);
  // Stored PUBREL packets have no broker id, so the broker can't tell them apart.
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
