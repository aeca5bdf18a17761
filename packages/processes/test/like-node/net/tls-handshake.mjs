import { once } from 'node:events';
import net from 'node:net';
import tls from 'node:tls';
import { show } from '../show.mjs';

const outcomeOf = (socket) => once(socket, 'secureConnect').catch(({ code }) => code);

const closing = net.createServer((socket) => socket.resume().end()).listen(0);
const plain = net.createServer((socket) => socket.resume().end('220 ready for mail\r\n')).listen(0);
const secure = tls.createServer().listen(0);
await Promise.all([closing, plain, secure].map((server) => once(server, 'listening')));

show('a server closes', await outcomeOf(tls.connect(closing.address().port)));
show('a plain server', await outcomeOf(tls.connect(plain.address().port)));

const client = net.connect(secure.address().port).on('error', () => {});
client.resume().write('GET / HTTP/1.1\r\n\r\n');
show('a plain client', (await once(secure, 'tlsClientError'))[0].code);
for (const server of [closing, plain, secure]) server.close();
