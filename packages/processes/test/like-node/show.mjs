/** Prints values, and the outcomes of calls, on one line. */
import { inspect } from 'node:util';

export const show = (...values) => console.log(inspect(values, { depth: 5, breakLength: Infinity }));

const explain = ({ name, code, message, syscall, cause }) =>
  show(name, code, message, syscall, cause?.code ?? cause?.message);

export function attempt(call) {
  try {
    show(call());
  } catch (error) {
    explain(error);
  }
}

export const attemptLater = (call) => call().then(show, explain);
