/** A lock built on a register. A client acquires it by writing its mark to the empty register. */
import { MILLISECOND, program, type Node } from 'barksim';

export type Message =
  /** Writes `value` if the register holds `expected`. Null means empty. */
  | { type: 'swap'; expected: string | null; value: string | null }
  /** The register's value after a swap, and whether the swap changed it. */
  | { type: 'result'; hasChanged: boolean; current: string | null };

interface State {
  phase: 'outside' | 'entering' | 'inside' | 'leaving';
  visits: number;
  /** The value that the client writes to the register to claim the lock. */
  mark: string;
  /** The value that the client expects to replace when it enters: null, or one of its own old marks. */
  expected: string | null;
  timer: number;
  operation: number;
}

/** Sends a swap to the register and schedules a retry. */
function ask(state: State, node: Node<Message>): void {
  const { phase, mark, expected } = state;
  if (phase === 'entering') node.send(node.find('register'), { type: 'swap', expected, value: mark });
  if (phase === 'leaving') node.send(node.find('register'), { type: 'swap', expected: mark, value: null });
  node.cancelTimer(state.timer);
  state.timer = node.after(node.random.int(10, 30) * MILLISECOND, 'askAgain');
}

function enter(state: State, node: Node<Message>): void {
  state.phase = 'inside';
  node.history.ok(state.operation, null);
  node.cancelTimer(state.timer);
  node.after(node.random.int(1, 20) * MILLISECOND, 'leave');
}

export const client = program({
  start(node: Node<Message>): State {
    node.after(node.random.int(1, 20) * MILLISECOND, 'enter');
    return { phase: 'outside', visits: 0, mark: '', expected: null, timer: 0, operation: 0 };
  },
  timers: {
    enter(state, node) {
      state.visits += 1;
      state.phase = 'entering';
      state.expected = null;
      state.operation = node.history.invoke({ f: 'enter' });
      // HOLE 1: duplicates of old messages can arrive at any time. Can the register tell them from new ones?
      //| state.mark = node.name;
      state.mark = `${node.name}-${state.visits}`;
      // END 1
      ask(state, node);
    },
    leave(state, node) {
      state.phase = 'leaving';
      ask(state, node);
    },
    askAgain: ask,
  },
  on: {
    result(state, result, _register, node) {
      const { current } = result;
      if (state.phase === 'entering') {
        // HOLE 2: if the client holds the lock, call `enter(state, node)`. If not, what should its retry expect?
        //| if (result.hasChanged) enter(state, node);
        if (current === state.mark) enter(state, node);
        // A late duplicate of an old message may have acquired the lock for this client.
        else state.expected = current?.startsWith(`${node.name}-`) === true ? current : null;
        // END 2
      } else if (state.phase === 'leaving' && current !== state.mark) {
        state.phase = 'outside';
        node.cancelTimer(state.timer);
        node.after(node.random.int(1, 20) * MILLISECOND, 'enter');
      }
    },
  },
});
