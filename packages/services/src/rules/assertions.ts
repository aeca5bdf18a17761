/** The rule `process/assertions`: no assertion fails, even if that does not end the process. */
import { describeOutput } from '../watch/last-output.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** `isGuessed`: only its text says that it is an assertion. */
export function reportAssertion(watched: WatchedProcess, text: string, isGuessed = false): void {
  watched.report({
    rule: 'process/assertions',
    subject: isGuessed ? 'prints an AssertionError' : 'fails a console.assert()',
    expected: 'no assertion fails (disable this rule if the program checks its input with assert)',
    seen: `${watched.hostName}: ${describeOutput(text)}`,
    isWarning: isGuessed,
  });
}

/** Finds a printed assertion, as after `main().catch(console.error)`, or in a route of Express. */
export function checkOutput(watched: WatchedProcess, text: string): void {
  if (/AssertionError( \[\w+\])?: /.test(text)) reportAssertion(watched, text, true);
}
