/** A server that hands out invoice numbers: 1, 2, 3, and so on. It can lose power at any time. */
import { program, type Node, type NodeId } from 'barksim';

export type Message =
  | { type: 'next'; request: number }
  /** The answer to a request. */
  | { type: 'number'; request: number; number: number };

interface Book {
  /** The last number that was given out. */
  last: number;
  /** Each client's last request and the number it received. */
  answers: Record<NodeId, { request: number; number: number }>;
}

export const server = program({
  start(node: Node<Message>): Book {
    const book: Book = { last: 0, answers: {} };
    // HOLE 1: this runs on the first start and after every crash. What can the server recover?
    Object.assign(book, node.disk.cell<Book>('book').read());
    // END 1
    return book;
  },
  on: {
    next(state, { request }, client, node) {
      // HOLE 2: a client retries if it gets no answer. The retry must return the same number.
      const known = state.answers[client];
      if (known !== undefined && request <= known.request) {
        node.sendWhenDurable(client, { type: 'number', ...known });
        return;
      }
      // END 2
      state.last += 1;
      // HOLE 3: the answer is sent immediately. What should happen first?
      //| node.send(client, { type: 'number', request, number: state.last });
      state.answers[client] = { request, number: state.last };
      node.disk.cell('book').write(state);
      node.sendWhenDurable(client, { type: 'number', request, number: state.last });
      // END 3
    },
  },
});
