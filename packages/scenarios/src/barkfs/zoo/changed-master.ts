/** Injects bugs in which the master assumes that a command succeeded. */
import type { LiveServer, MasterProgram, ServerOrder, ServerReport } from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import { wrapHost } from '@barksim/authoring/protocols';

export type MasterHost = Parameters<MasterProgram['onTimer']>[2];

/** Wraps a master so that it acts on the fake reply from `replyTo` instead of waiting for the chunk server. */
export function assumeSuccess(
  master: MasterProgram,
  replyTo: (order: ServerOrder, server: LiveServer) => ServerReport | undefined,
): MasterProgram {
  const handle = (
    state: Parameters<MasterProgram['onTimer']>[0],
    host: MasterHost,
    run: (host: MasterHost) => void,
  ): void => {
    const orders: [NodeId, ServerOrder][] = [];
    run(
      wrapHost(host, {
        send(to, message) {
          host.send(to, message);
          orders.push([to, message]);
        },
      }),
    );
    for (const [to, order] of orders) {
      const server = state.leading?.servers.get(to);
      const reply = server === undefined ? undefined : replyTo(order, server);
      if (reply !== undefined) master.onMessage(state, reply, to, host);
    }
  };
  return {
    ...master,
    onMessage: (state, message, from, host) =>
      handle(state, host, (watched) => master.onMessage(state, message, from, watched)),
    onTimer: (state, timer, host) => handle(state, host, (watched) => master.onTimer(state, timer, watched)),
  };
}
