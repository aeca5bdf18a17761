import { connect } from '@nats-io/transport-node';
import { sometimes } from '@barksim/processes/inside';

const connection = await connect({ servers: 'server:4222' });
connection.subscribe('double', {
  callback: (_error, message) => void message.respond(String(Number(message.string()) * 2)),
});
const reply = await connection.request('double', '21');
if (reply.string() === '42') sometimes('done');
await connection.drain();
