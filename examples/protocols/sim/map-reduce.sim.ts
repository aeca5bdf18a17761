/**
 * MapReduce: workers count the words in a few sentences (Dean and Ghemawat, 2004). The master reassigns a task if its
 * result doesn't arrive in time, so it may receive several results for the same task.
 */
import { always, defineScenario, eventually, MILLISECOND, program, type Node } from 'barksim';

const TEXTS = ['the dog barks', 'the cat sleeps', 'a dog barks at the cat', 'the dog sleeps', 'a cat', 'the end'];

type Pairs = [word: string, count: number][];

interface Task {
  id: string;
  /** The input to a map task. */
  text?: string;
  /** The input to a reduce task: all pairs for one word. */
  pairs?: Pairs;
}

type Message = { type: 'task'; task: Task } | { type: 'result'; id: string; result: Pairs };

const map = (text: string): Pairs => text.split(' ').map((word) => [word, 1]);
const reduce = (pairs: Pairs): Pairs => [[pairs[0]![0], pairs.reduce((sum, [, count]) => sum + count, 0)]];

const rules = {
  isOpen: (done: string[], id: string) => !done.includes(id),
  /** A reduce task needs the results of all map tasks. */
  mayReduce: (done: string[]) => TEXTS.every((_text, at) => done.includes(`map-${at}`)),
};

/** The tasks that are done, and their results. */
type State = { done: string[]; mapped: Pairs; reduced: Pairs };

const createMaster = ({ isOpen, mayReduce } = rules) =>
  program({
    start(node: Node<Message>): State {
      node.after('1ms', 'assign');
      return node.disk.cell<State>('state').read() ?? { done: [], mapped: [], reduced: [] };
    },
    timers: {
      assign({ done, mapped }, node) {
        const words = mayReduce(done) ? [...new Set(mapped.map(([word]) => word))] : [];
        const tasks: Task[] = [
          ...TEXTS.map((text, at) => ({ id: `map-${at}`, text })),
          ...words.map((word) => ({ id: `reduce-${word}`, pairs: mapped.filter((pair) => pair[0] === word) })),
        ];
        for (const task of tasks.filter(({ id }) => !done.includes(id)))
          node.send(node.random.pick(node.group('worker')), { type: 'task', task });
        node.after('50ms', 'assign');
      },
    },
    on: {
      result(state, { id, result }, _from, node) {
        if (!isOpen(state.done, id)) return;
        state.done.push(id);
        (id.startsWith('map') ? state.mapped : state.reduced).push(...result);
        node.disk.cell('state').write(state);
      },
    },
  });

const worker = program({
  start: (_node: Node<Message>) => ({}),
  timers: {
    finish(_state, node, { id, text, pairs }: Task) {
      const result = text === undefined ? reduce(pairs!) : map(text);
      node.send(node.find('master'), { type: 'result', id, result });
    },
  },
  on: {
    task: (_state, { task }, _from, node) => void node.after(node.random.int(1, 60) * MILLISECOND, 'finish', task),
  },
});

export default defineScenario({
  name: 'map-reduce',
  duration: '2s',
  nodes: { master: createMaster(), worker: [3, worker] },
  checks: [
    always('each count is right', ({ master }) => {
      const words = TEXTS.join(' ').split(' ');
      const wrong = master.state.reduced.find(
        ([word, count]) => words.filter((each) => each === word).length !== count,
      );
      return wrong === undefined || `the master counted '${wrong[0]}' ${wrong[1]} times`;
    }),
    eventually(
      'all words are counted',
      ({ master }) =>
        master.state.reduced.length >= new Set(TEXTS.join(' ').split(' ')).size || 'master has not counted all words',
    ),
  ],
  bugs: {
    'accepts-all-results': { master: createMaster({ ...rules, isOpen: () => true }) },
    'reduces-too-early': { master: createMaster({ ...rules, mayReduce: (done) => done.length > 3 }) },
  },
});
