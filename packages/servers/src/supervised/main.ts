/** The simulated process that represents a real server. It owns the sockets and forwards their data to `Relay`. */
import type dgram from 'node:dgram';
import net from 'node:net';
import { Connection, feedSession, listen, type ListenOptions, type Session } from '../process/listen.ts';
import { readSettings } from '../process/settings.ts';
import { TERMINATE_SESSIONS, type Endpoint, type RelayAction, type RelayInput } from './relay-contract.ts';

const relay = Reflect.get(process, Symbol.for('barksim.device')) as (input: RelayInput) => RelayAction[];
const settings = readSettings<ListenOptions>();
const connections = new Map<number, Connection>();
const udpSockets = new Map<number, dgram.Socket>();
/**
 * The times at which a timer is set to wake the server. We never clear these timers, because barksim would mistake a
 * cleared timer for one of the program's own timeouts.
 */
const ticks = new Set<number>();
let acceptedCount = 0;

function pass(input: RelayInput): void {
  for (const action of relay(input)) dispatch(action);
}

function dispatch(action: RelayAction): void {
  switch (action.type) {
    case 'listen':
      return void acceptAt(action.port);
    case 'receive':
      return void udpSocketAt(action.port);
    case 'datagram':
      return udpSocketAt(action.port).send(Buffer.from(action.bytes, 'latin1'), action.peer.port, action.peer.address);
    case 'connect':
      return connect(action.socket, action.peer);
    case 'send':
      return connections.get(action.socket)?.send(Buffer.from(action.bytes, 'latin1'));
    case 'await-ack':
      return connections.get(action.socket)?.whenAcknowledged(() => {
        // The relay's other actions come first, and so does the error from a failed write.
        setImmediate(() => pass({ type: 'acknowledged', socket: action.socket }));
      });
    case 'set-timeouts':
      // A ready-made server's recipe overrides them with a delay that suits short runs.
      if (settings.keepAliveMillis !== undefined) return;
      return connections.get(action.socket)?.setTimeouts(action.timeouts);
    case 'close':
      return connections.get(action.socket)?.close();
    case 'abort':
      return connections.get(action.socket)?.abort();
    case 'reset':
      return connections.get(action.socket)?.resetAfterClose();
    case 'tick':
      return tickAfter(Math.ceil(action.delayMicros / 1_000));
    case 'flush':
      // Datagrams are sent asynchronously.
      return void setImmediate(() => pass({ type: 'flushed' }));
    case 'print':
      return console.log(action.text);
    case 'exit':
      setImmediate(() => process.exit(action.code));
  }
}

/** Listens on a port. The `failures` option only applies to the main port. */
function acceptAt(port: number): net.Server {
  return listen(port === settings.port ? settings : { ...settings, port, failures: {} }, (connection) => {
    const socket = (acceptedCount += 1);
    const session = follow(socket, connection);
    pass({ type: 'accept', socket, port, peer: connection.peer });
    return session;
  });
}

/** Returns a UDP socket that stays open until the node stops. The supervisor drops datagrams for closed ports. */
function udpSocketAt(port: number): dgram.Socket {
  if (!udpSockets.has(port)) {
    // Load the module lazily, because most servers don't need it and it would slow down every boot.
    const socket = process.getBuiltinModule('node:dgram').createSocket('udp4', (bytes, from) => {
      pass({
        type: 'datagram',
        port,
        peer: { address: from.address, port: from.port },
        bytes: bytes.toString('latin1'),
      });
    });
    udpSockets.set(port, socket.on('error', () => {}).bind(port));
  }
  return udpSockets.get(port)!;
}

function connect(socket: number, { address, port }: Endpoint): void {
  const stream = net.connect(
    { host: address, port, noDelay: true, allowHalfOpen: settings.allowHalfOpen === true },
    () => pass({ type: 'connected', socket }),
  );
  if (settings.keepAliveMillis !== undefined) stream.setKeepAlive(true, settings.keepAliveMillis);
  feedSession(stream, follow(socket, new Connection(stream, {})));
}

function follow(socket: number, connection: Connection): Session {
  connections.set(socket, connection);
  return {
    onInput: (bytes) => pass({ type: 'data', socket, bytes: bytes.toString('latin1') }),
    onEnd: () => pass({ type: 'end', socket }),
    onReset: (code) => pass({ type: 'reset', socket, code }),
    onClose() {
      connections.delete(socket);
      pass({ type: 'close', socket });
    },
  };
}

function tickAfter(millis: number): void {
  const time = Math.floor(performance.now()) + millis;
  if (Math.min(...ticks) <= time + 1) return;
  ticks.add(time);
  setTimeout(() => {
    ticks.delete(time);
    pass({ type: 'tick' });
  }, millis);
}

pass({ type: 'boot' });
process.on('SIGTERM', () => pass({ type: 'stop' }));
process.on(TERMINATE_SESSIONS, () => pass({ type: 'terminate-sessions' }));
