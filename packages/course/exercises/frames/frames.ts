/** Sends messages over a stream. The stream keeps characters in order, but may split them at any point. */
import { program, type Node } from 'barksim';

/** A piece of the stream. */
export interface Message {
  type: 'piece';
  characters: string;
}

/** Returns the characters to write to the stream for one message. */
export function frameOf(text: string): string {
  let frame = text;
  // HOLE 1: how can the receiver know where the text ends?
  frame = String(text.length).padStart(4, '0') + text;
  // END 1
  return frame;
}

export const receiver = program({
  start: (_node: Node<Message>) => ({ texts: [] as string[], rest: '' }),
  on: {
    piece(state, { characters }) {
      // HOLE 2: `texts` should hold every complete message so far. You can keep leftovers in `rest`.
      //| state.texts.push(characters);
      state.rest += characters;
      const endOfFrame = (): number => 4 + Number(state.rest.slice(0, 4));
      while (state.rest.length >= endOfFrame()) {
        const end = endOfFrame();
        state.texts.push(state.rest.slice(4, end));
        state.rest = state.rest.slice(end);
      }
      // END 2
    },
  },
});
