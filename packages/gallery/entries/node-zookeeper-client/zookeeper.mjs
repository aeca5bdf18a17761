// A minimal ZooKeeper server that supports sessions, pings and `getData`.
import net from 'node:net';

const GET_DATA = 4;

const int = (value) => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
const sized = (...parts) => Buffer.concat([int(Buffer.concat(parts).length), ...parts]);

/** The connect response: protocol version, timeout, session ID and password. */
const SESSION = sized(int(0), int(10_000), Buffer.alloc(8, 1), sized(Buffer.alloc(16)));
/** The body of a `getData` response: the value, followed by its Stat structure. */
const DATA = [sized(Buffer.alloc(5000, 'x')), Buffer.alloc(68)];

const replyTo = (request) =>
  sized(request.subarray(4, 8), Buffer.alloc(12), ...(request.readInt32BE(8) === GET_DATA ? DATA : []));

let connections = 0;

function serve(socket) {
  let input = Buffer.alloc(0);
  let hasSession = false;
  socket.on('error', () => {});
  socket.on('data', (data) => {
    input = Buffer.concat([input, data]);
    while (input.length >= 4 && input.length >= 4 + input.readInt32BE(0)) {
      if (!hasSession) console.log(`accepts connection ${(connections += 1)} and confirms the session`);
      socket.write(hasSession ? replyTo(input) : SESSION);
      hasSession = true;
      input = input.subarray(4 + input.readInt32BE(0));
    }
  });
}

net.createServer(serve).listen(2181);
