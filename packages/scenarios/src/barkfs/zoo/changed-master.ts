/** Injects bugs in which the master assumes that a command succeeded. */
import type { LiveServer, MasterProgram, ServerOrder, ServerReport } from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import { wrapHost } from '@barksim/authoring/protocols';
import { aroundEvents } from '../../wrappers.ts';

/** Wraps a master so that it acts on the fake reply from `replyTo` instead of waiting for the chunk server. */
export function assumeSuccess(
  master: MasterProgram,
  replyTo: (order: ServerOrder, server: LiveServer) => ServerReport | undefined,
): MasterProgram {
  return aroundEvents<MasterProgram>((handle, host, state) => {
    const orders: [NodeId, ServerOrder][] = [];
    handle(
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
  })(master);
}
