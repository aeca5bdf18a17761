// @ts-check
/** A vitest reporter for `npm run rewrite`. It prints progress, and lists each failed test in the file `$PROBLEMS`. */
import fs from 'node:fs';

/** @import { TestCase, TestModule } from 'vitest/node' */

export default class RewriteReporter {
  /** @type {(test: TestCase, annotation: { message: string }) => void} */
  onTestCaseAnnotate(_test, { message }) {
    console.log(message);
  }

  /** @param {TestCase} test */
  onTestCaseResult(test) {
    const result = test.result();
    console.log(`${result.state}: ${test.fullName}`);
    if (result.state === 'skipped' && result.note !== undefined)
      listProblem(`${test.fullName}: skipped, ${result.note}`);
    for (const error of result.errors ?? []) report(test.fullName, error);
  }

  /** @type {(modules: readonly TestModule[], unhandled: readonly { message: string }[]) => void} */
  onTestRunEnd(modules, unhandled) {
    for (const module of modules) {
      const errors = [module, ...module.children.allSuites()].flatMap((each) => each.errors());
      for (const error of errors) report(module.relativeModuleId, error);
    }
    for (const error of unhandled) report('unhandled error', error);
  }
}

/** @param {string} line */
function listProblem(line) {
  fs.appendFileSync(String(process.env['PROBLEMS']), `${line}\n`);
}

/** @type {(subject: string, error: { message: string, stack?: string, diff?: string }) => void} */
function report(subject, { message, stack = message, diff = '' }) {
  listProblem(`${subject}: ${message.split('\n')[0]}`);
  console.log(`${stack}\n${diff}`);
}
