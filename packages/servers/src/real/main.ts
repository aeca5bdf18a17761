/** The simulated process of a real server. It has the TCP connections, and passes their bytes to its device, the relay. */
import { listen, type Connection, type ListenOptions } from '../listen.ts';
import { readSettings } from '../settings.ts';
import { TERMINATE_SESSIONS, type RelayInput, type RelayOutput } from './relay-contract.ts';

const relay = Reflect.get(process, Symbol.for('barksim.device')) as (input: RelayInput) => RelayOutput;
const connections = new Map<number, Connection>();
/** The times of the pending ticks. Timers are never cleared: barksim would take them for timeouts. */
const ticks = new Set<number>();
let clientCount = 0;

function pass(input: RelayInput): void {
  const { sends, delayMicros, hasExited } = relay(input);
  for (const [client, bytes] of sends) {
    if (bytes === null) connections.get(client)?.close();
    else connections.get(client)?.send(Buffer.from(bytes, 'latin1'));
  }
  if (hasExited) setImmediate(() => process.exit());
  else if (delayMicros !== null) tickAfter(Math.ceil(delayMicros / 1_000));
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
listen(readSettings<ListenOptions>(), (connection) => {
  const client = (clientCount += 1);
  const { address } = connection;
  connections.set(client, connection);
  return {
    onInput: (input) => pass({ type: 'data', client, address, bytes: input.readAll().toString('latin1') }),
    onClose() {
      connections.delete(client);
      pass({ type: 'close', client });
    },
  };
});
process.on('SIGTERM', () => pass({ type: 'stop' }));
process.on(TERMINATE_SESSIONS, () => pass({ type: 'terminate-sessions' }));
