/** Delays a process until its servers accept connections, like Docker Compose's `depends_on` with a health check. */
import type { Guest } from '../guest/guest.ts';

const RETRY_MILLIS = 10;

/** Calls `start` once every server has accepted a connection. `servers` contains addresses like `server1:8080`. */
export function waitForServers(guest: Guest, servers: readonly string[], start: () => void): void {
  const [server, ...others] = servers;
  guest.waitsFor = server;
  if (server === undefined) return start();
  const [name, port] = server.split(':');
  const { hostNames, tcp } = guest;
  const [address = ''] = hostNames.find(name!);
  const peer = hostNames.nodeAtLocalPort(address, Number(port)) ?? hostNames.nodeAt(address);
  if (peer === undefined) throw new Error(`cannot wait for ${server}: expected a node name and a port`);
  const waiting = { keepsRunning: true };
  guest.handles.add(waiting);
  const connection = tcp.connect(peer, Number(port), {
    onOpen() {
      guest.handles.delete(waiting);
      connection.close();
      waitForServers(guest, others, start);
    },
    onError() {
      guest.handles.delete(waiting);
      guest.timers.setTimer(() => waitForServers(guest, servers, start), RETRY_MILLIS, []);
    },
    onData() {},
    onEnd() {},
  });
}
