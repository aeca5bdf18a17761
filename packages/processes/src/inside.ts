/**
 * For clients and test code that run as simulated processes: `import { history } from 'barksim/inside'`. Outside of a
 * simulation, these functions do nothing.
 */
import type { HistoryWriter } from '@barksim/sim-core';

/** The functions of a simulated process. The exports below explain each function. */
export interface Inside {
  readonly history: HistoryWriter;
  readonly always: (condition: boolean | string, name: string, seen?: string) => void;
  readonly attempt: <Result>(call: () => Result) => Promise<Awaited<Result>>;
  readonly sometimes: (name: string) => void;
  readonly expose: (name: string, read: () => unknown) => void;
}

/** The `process` object of a simulated process has the functions under this symbol. */
export const INSIDE: unique symbol = Symbol.for('barksim.inside');

/** Does nothing in production. During a run, doing nothing would let every check pass. */
function outside(): 0 {
  const isRunning = Reflect.get(globalThis, Symbol.for('barksim.isRunning')) as (() => boolean) | undefined;
  if (isRunning?.() !== true) return 0;
  throw new Error(
    'barksim/inside works only in a nodeProcess(): expected `node.probe` in a handler, or a result in a check',
  );
}

const OUTSIDE: Inside = {
  history: { invoke: outside, ok: outside, fail: outside, unknown: outside },
  always: () => void outside(),
  attempt: async (call) => (await call()) as never,
  sometimes: outside,
  expose: outside,
};

const inside = (process as { [INSIDE]?: Inside })[INSIDE] ?? OUTSIDE;

/** Records the operations of this client, for the properties of the scenario. */
export const history = inside.history;
/**
 * Checks the property `name`. It holds if the condition is true. It is violated if the condition is false, for which `seen`
 * says what is wrong, or a string that says so. Any other condition is a usage error, also `undefined`.
 *
 * @example
 * import { always } from 'barksim/inside';
 *
 * const checkBalance = (balance: number) => always(balance >= 0, 'no debt', `the balance is ${balance}`);
 */
export const always = inside.always;
/**
 * The `attempt` that steps get, for a client that several steps share. Returns the result of the call, or passes its
 * rejection on. If that rejection ends a step, the outcome of the step is unknown.
 *
 * @example
 * import { attempt } from 'barksim/inside';
 *
 * export const load = (client: { get(id: string): Promise<string> }, id: string) => attempt(() => client.get(id));
 */
export const attempt = inside.attempt;
/**
 * Counts that an interesting state was reached.
 *
 * @example
 * import { sometimes } from 'barksim/inside';
 *
 * process.on('SIGTERM', () => sometimes('the server is asked to stop'));
 */
export const sometimes = inside.sometimes;
/**
 * Shows a value to the properties of the scenario: `node.state.exposed[name]`. `read` returns plain data.
 *
 * @example
 * import { expose } from 'barksim/inside';
 *
 * const orders: string[] = [];
 * expose('orders', () => orders);
 */
export const expose = inside.expose;
