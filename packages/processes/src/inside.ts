/**
 * For clients and test code that run as simulated processes: `import { history } from 'barksim/inside'`. Outside of a
 * simulation, these functions do nothing.
 */
import type { HistoryWriter } from '@barksim/sim-core';

/** The functions available inside a simulated process. See the exports below for details. */
export interface Inside {
  readonly history: HistoryWriter;
  readonly always: (condition: boolean | string, name: string, seen?: string) => void;
  readonly attempt: <Result>(call: () => Result) => Promise<Awaited<Result>>;
  readonly sometimes: (name: string) => void;
  readonly expose: (name: string, read: () => unknown) => void;
}

/** The symbol under which a simulated `process` object provides the `Inside` functions. */
export const INSIDE: unique symbol = Symbol.for('barksim.inside');

/** The fallback for calls from outside a simulated process. Does nothing in production, but throws in a simulation. */
function outside(): 0 {
  const isRunning = Reflect.get(globalThis, Symbol.for('barksim.isRunning')) as (() => boolean) | undefined;
  if (isRunning?.() !== true) return 0;
  throw new Error(
    'barksim/inside works only in a nodeProcess(): use `node.probe` in a handler, or return a result from a check',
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

/** Records this client's operations so that the scenario's checks can examine them. */
export const history = inside.history;
/**
 * Asserts the property called `name`. Pass `true` if it holds. To report a violation, pass either a string that
 * describes the problem, or `false` with the description in `seen`. Any other value, including `undefined`, is a usage
 * error.
 *
 * @example
 * import { always } from 'barksim/inside';
 *
 * const checkBalance = (balance: number) => always(balance >= 0, 'no debt', `the balance is ${balance}`);
 */
export const always = inside.always;
/**
 * The same `attempt` that workload steps receive, for use in client code that several steps share. It returns the
 * call's result or rethrows its error. If the step doesn't catch that error, its outcome is recorded as unknown.
 *
 * @example
 * import { attempt } from 'barksim/inside';
 *
 * export const load = (client: { get(id: string): Promise<string> }, id: string) => attempt(() => client.get(id));
 */
export const attempt = inside.attempt;
/**
 * Records that the run reached an interesting state.
 *
 * @example
 * import { sometimes } from 'barksim/inside';
 *
 * process.on('SIGTERM', () => sometimes('the server is asked to stop'));
 */
export const sometimes = inside.sometimes;
/**
 * Makes a value available to the scenario's checks as `node.state.exposed[name]`. `read` must return plain data.
 *
 * @example
 * import { expose } from 'barksim/inside';
 *
 * const orders: string[] = [];
 * expose('orders', () => orders);
 */
export const expose = inside.expose;
