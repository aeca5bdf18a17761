/** A sender writes messages to a stream, which arrives in pieces of random length. Nothing is lost. */
import { always, defineScenario, eventually, MILLISECOND, program, type Node } from 'barksim';
import { frameOf, receiver, type Message } from './frames.ts';

const TEXTS = ['hello', 'how are you?', '', '3 dogs', 'dear Anna,\nwoof!\n\nyours, Rex', `w${'o'.repeat(100)}f`];

/** Picks a message. The hard cases come late: a maximum-length message, and one that contains a whole frame. */
function drawText({ random, clock }: Node): string {
  if (clock.monotonic() < 150 * MILLISECOND) return random.pick(TEXTS);
  return random.pick([...TEXTS, `w${'o'.repeat(9_997)}f`, `I wrote ${frameOf('woof')} before`]);
}

function shown(text = ''): string {
  return text.length < 40
    ? JSON.stringify(text)
    : `${JSON.stringify(text.slice(0, 20))}... (${text.length} characters)`;
}

const sender = program({
  start(node: Node<Message>) {
    node.after('1ms', 'write');
    node.after('1ms', 'send');
    return { texts: [] as string[], frame: '', stream: '' };
  },
  timers: {
    write(state, node) {
      const text = drawText(node);
      state.texts.push(text);
      state.frame = frameOf(text);
      state.stream += state.frame;
      node.probe.note(`writes ${shown(text)}`);
      if (node.clock.monotonic() < 200 * MILLISECOND) node.after(node.random.int(1, 10) * MILLISECOND, 'write');
    },
    /** Sends some of the characters that are in the stream. */
    send(state, node) {
      const length = node.random.int(0, state.stream.length);
      if (length > 0) node.send(node.find('receiver'), { type: 'piece', characters: state.stream.slice(0, length) });
      state.stream = state.stream.slice(length);
      node.after(node.random.int(1, 10) * MILLISECOND, 'send');
    },
  },
});

export default defineScenario({
  name: 'frames',
  duration: '500ms',
  nodes: { sender, receiver },
  faults: { kinds: [], orderedMessages: true },
  checks: [
    always('texts arrive as they were sent', ({ sender, receiver }) => {
      const wrong = receiver.state.texts.findIndex((text, at) => text !== sender.state.texts[at]);
      if (wrong < 0) return true;
      const [sent, received] = [sender, receiver].map(({ state }) => shown(state.texts[wrong]));
      return `message ${wrong + 1} was sent as ${sent} but received as ${received}`;
    }),
    always('a frame needs at most four characters besides its text', ({ sender }) => {
      const { texts, frame } = sender.state;
      const overhead = frame.length - (texts.at(-1) ?? '').length;
      return overhead <= 4 || `the frame for ${shown(texts.at(-1))} adds ${overhead} characters`;
    }),
    eventually('each text has arrived', ({ sender, receiver }) => {
      const [sent, received] = [sender, receiver].map(({ state }) => state.texts.length);
      return received! >= sent! || `the receiver got only ${received} of ${sent} messages`;
    }),
  ],
});
