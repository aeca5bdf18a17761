/** Changes to masters that no rule can express. */
import type { LiveServer, MasterProgram, ServerOrder, ServerReport } from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';

export type MasterHost = Parameters<MasterProgram['onTimer']>[2];

/** Returns a host with some methods replaced. */
export function changeHost(host: MasterHost, changes: Partial<MasterHost>): MasterHost {
  const { id, clock, random, disk, probe, history } = host;
  return {
    id,
    clock,
    random,
    disk,
    probe,
    history,
    send: (to, message) => host.send(to, message),
    sendWhenDurable: (to, message) => host.sendWhenDurable(to, message),
    whenDurable: (timer) => host.whenDurable(timer),
    after: (delay, timer) => host.after(delay, timer),
    resetTimer: (timer, delay) => host.resetTimer(timer, delay),
    cancelTimer: (timer) => host.cancelTimer(timer),
    exit: (code) => host.exit(code),
    ...changes,
  };
}

export function changeSends(host: MasterHost, send: MasterHost['send']): MasterHost {
  return changeHost(host, { send });
}

/** Returns a master that does not wait for the reply to some orders, but handles the one that `replyTo` returns. */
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
      changeSends(host, (to, message) => {
        host.send(to, message);
        orders.push([to, message]);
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
      handle(state, host, (recording) => master.onMessage(state, message, from, recording)),
    onTimer: (state, timer, host) => handle(state, host, (recording) => master.onTimer(state, timer, recording)),
  };
}
