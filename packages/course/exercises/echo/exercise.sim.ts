/** Three clients talk to the server. Each waits for its echo before it says the next thing. */
import { always, defineScenario, eventually, MILLISECOND, program, type Node } from 'barksim';
import { server, type Message } from './server.ts';

const client = program({
  start(node: Node<Message>) {
    node.after(node.random.int(1, 20) * MILLISECOND, 'speak');
    return { said: '', heard: null as string | null, count: 0 };
  },
  timers: {
    speak(state, node) {
      state.count += 1;
      state.heard = null;
      state.said = `${node.name} says ${state.count}`;
      node.send(node.find('server'), { type: 'say', text: state.said });
    },
  },
  on: {
    echo(state, { text }, _from, node) {
      state.heard = text;
      node.after(node.random.int(1, 20) * MILLISECOND, 'speak');
    },
  },
});

export default defineScenario({
  name: 'echo',
  duration: '1s',
  nodes: { server, client: [3, client] },
  faults: [],
  checks: [
    always('each client hears its own words', ({ client }) => {
      const wrong = client.find(({ state }) => state.heard !== null && state.heard !== state.said);
      return wrong === undefined || `${wrong.name} said '${wrong.state.said}' but heard '${wrong.state.heard}'`;
    }),
    always('the server thinks for 5 ms', (_nodes, { node, view, memory }) => {
      if (view.handledFrom < 0) return true;
      // Arrival times of the messages that haven't been echoed yet, oldest first.
      const times: number[] = memory.get('times') ?? [];
      memory.set('times', times);
      if ((view.handled as Message).type === 'say') {
        times.push(view.nowMicros);
        return true;
      }
      const millis = (view.nowMicros - (times.shift() ?? 0)) / MILLISECOND;
      return millis >= 5 || `${node!.name} heard an echo, but the server had at most ${millis} ms to think`;
    }),
    eventually('each text has an echo', ({ client }) => {
      const waiting = client.find(({ state }) => state.count < 10);
      return (
        waiting === undefined ||
        `${waiting.name} sent only ${waiting.state.count} messages in a second and is still waiting for an echo`
      );
    }),
  ],
});
