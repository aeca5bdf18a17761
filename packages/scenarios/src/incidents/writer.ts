/** The client for scenarios that reproduce real-world incidents in which acknowledged writes were lost. */
import { program, type Duration, type Node, type NodeView, type Program } from '@barksim/authoring';

type Message = { type: 'write' | 'ok'; item: number };

interface State {
  count: number;
  acknowledged: number[];
}

/** Writes 1, 2, 3 and so on to every node in a group, and remembers which writes were acknowledged. */
export function writer(group: string, interval: Duration): Program<State, Message> {
  return program({
    start(node: Node<Message>): State {
      node.after(interval, 'write');
      return { count: 0, acknowledged: [] };
    },
    timers: {
      write(state, node) {
        state.count += 1;
        node.send(node.group(group), { type: 'write', item: state.count });
        node.after(interval, 'write');
      },
    },
    on: {
      ok({ acknowledged }, { item }, _from, node) {
        if (acknowledged.includes(item)) return;
        acknowledged.push(item);
        node.probe.note(() => `is told that write ${item} is saved`);
      },
    },
  });
}

/** Describes the acknowledged writes that are missing from every server. Returns true if none are missing. */
export function describeLostWrites(
  client: NodeView<State>,
  servers: readonly NodeView<{ items: number[] }>[],
): string | true {
  const lost = client.state.acknowledged.filter((item) => !servers.some(({ state }) => state.items.includes(item)));
  return lost.length === 0 || `no server has ${lost.map((item) => `write ${item}`).join(' or ')}`;
}
