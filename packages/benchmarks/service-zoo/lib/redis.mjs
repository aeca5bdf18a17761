// A client for Redis commands whose reply is one line: a status, an integer or null.
import net from 'node:net';

const TIMEOUT_MILLIS = 1000;

let connection;

/** Sends a command and returns the reply. Throws on an error reply, a timeout or a broken connection. */
export async function redis(...words) {
  if (connection === undefined || connection.socket.destroyed) connection = connect();
  const { socket, waiting } = connection;
  const timer = setTimeout(() => socket.destroy(new Error('Redis does not reply')), TIMEOUT_MILLIS);
  socket.write(
    `*${words.length}\r\n${words.map((word) => `$${Buffer.byteLength(`${word}`)}\r\n${word}\r\n`).join('')}`,
  );
  const line = await new Promise((resolve) => waiting.push(resolve));
  clearTimeout(timer);
  if (line.startsWith('-')) throw new Error(`${words[0]}: ${line.slice(1)}`);
  if (line.startsWith(':')) return Number(line.slice(1));
  return line === '$-1' ? null : line.slice(1);
}

function connect() {
  // An idle connection does not keep the process alive.
  const socket = net.connect(6379, 'redis').setEncoding('utf8').unref();
  const waiting = [];
  let rest = '';
  socket.on('data', (text) => {
    const lines = (rest + text).split('\r\n');
    rest = lines.pop();
    for (const line of lines) waiting.shift()(line);
  });
  socket.on('error', (error) => console.error(error.message));
  socket.on('close', () => {
    for (const resolve of waiting) resolve('-the connection is closed');
  });
  return { socket, waiting };
}
