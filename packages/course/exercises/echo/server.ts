/** A server that repeats what it hears, after thinking about each message for 5 ms. */
import { program, type Node, type NodeId } from 'barksim';

export type Message = { type: 'say' | 'echo'; text: string };

/** A message that the server still has to echo. */
interface Memory {
  client: NodeId;
  text: string;
}

export const server = program({
  start: (_node: Node<Message>) => ({ memory: null as Memory | null }),
  on: {
    say(state, { text }, client, node) {
      // HOLE 1: the answer goes out in 5 ms. What will the server need to know then?
      //| state.memory = { client, text };
      //| node.after('5ms', 'answer');
      node.after('5ms', 'answer', { client, text });
      // END 1
    },
  },
  timers: {
    // `data` is the third argument of `node.after`, if there was one.
    answer(state, node, data: Memory) {
      // HOLE 2: send the text back to the client it came from.
      //| node.send(state.memory!.client, { type: 'echo', text: state.memory!.text });
      node.send(data.client, { type: 'echo', text: data.text });
      // END 2
    },
  },
});
