/** A server that gives out invoice numbers: 1, 2, 3, and so on. It may lose its power at any time. */
import { program, type Node, type NodeId } from 'barksim';

export type Message =
  | { type: 'next'; request: number }
  /** The answer to a request. */
  | { type: 'number'; request: number; number: number };

interface Book {
  /** The last number that was given out. */
  last: number;
  /** The last request of each client, and its answer. */
  answers: Record<NodeId, { request: number; number: number }>;
}

export const server = program({
  start(node: Node<Message>): Book {
    const book: Book = { last: 0, answers: {} };
    // HOLE 1: this runs at the first start, and after each crash. What is still known?
    Object.assign(book, node.disk.cell<Book>('book').read());
    // END 1
    return book;
  },
  on: {
    next(state, { request }, client, node) {
      // HOLE 2: a client repeats its request if there is no answer. It must get the same number again.
      const known = state.answers[client];
      if (known !== undefined && request <= known.request) {
        node.sendWhenDurable(client, { type: 'number', ...known });
        return;
      }
      // END 2
      state.last += 1;
      // HOLE 3: the answer leaves at once. What should happen before?
      //| node.send(client, { type: 'number', request, number: state.last });
      state.answers[client] = { request, number: state.last };
      node.disk.cell('book').write(state);
      node.sendWhenDurable(client, { type: 'number', request, number: state.last });
      // END 3
    },
  },
});
