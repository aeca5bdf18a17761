/** The `process/assertions` rule: reports failed assertions, even if they don't crash the process. */
import { describeOutput } from '../watch/last-output.ts';
import type { WatchedProcess } from '../watch/watched-process.ts';

/** Reports a failed assertion. Set `isGuessed` if it was only recognized by its text, which makes it a warning. */
export function reportAssertion(watched: WatchedProcess, text: string, isGuessed = false): void {
  watched.report({
    rule: 'process/assertions',
    subject: isGuessed ? 'prints an AssertionError' : 'fails a console.assert()',
    expected: 'no assertion fails (disable this rule if the program checks its input with assert)',
    seen: `${watched.hostName}: ${describeOutput(text)}`,
    isWarning: isGuessed,
  });
}

/** Detects an assertion error that was caught and printed, as by Express or `main().catch(console.error)`. */
export function checkOutput(watched: WatchedProcess, text: string): void {
  if (/AssertionError( \[\w+\])?: /.test(text)) reportAssertion(watched, text, true);
}
