/** The names of the built-in rules for services and their databases (docs/reference/rules.md). */
import type { Rule, Severity } from '@barksim/sim-core';

export const SERVICE_RULES = [
  'process/no-crash',
  'process/no-busy-loop',
  'process/answers',
  'process/recovers',
  'process/calls-end',
  'process/no-leak',
  'process/no-cut-response',
  'process/retries-subside',
  'process/stops-gracefully',
  'process/assertions',
  'process/stays-up',
  'process/starts',
  'process/finishes',
  'process/takes-part',
  'process/joins',
  'process/has-kit',
  'process/keeps-files',
  'process/no-refused-call',
  'database/transactions-end',
  'database/locks-end',
  'database/no-deadlock',
  'database/names-exist',
  'data/serializable',
  'data/atomic',
  'data/compared',
  'reads/fresh',
  'checks/read',
  'checks/notice-loss',
  'trials/run',
  'requests/succeed',
  'steps/succeed',
  'writes/succeed',
] as const;

/** The rule that every workload step must finish. It can't be disabled, because a test that hangs has no result. */
export const STEPS_END = 'steps/end';

/** The severity of each rule that can be violated, including those that only fail with `failOnWarnings`. */
export const SEVERITY_OF_RULE: Readonly<Partial<Record<Rule, Severity>>> = {
  'data/serializable': 'wrong-data',
  'data/atomic': 'wrong-data',
  'process/assertions': 'wrong-data',
  'process/no-cut-response': 'wrong-data',
  'process/no-crash': 'crash',
  'process/no-busy-loop': 'crash',
  'run/exchanges-end': 'malfunction',
  'process/recovers': 'malfunction',
  'process/no-leak': 'malfunction',
  'process/retries-subside': 'malfunction',
  'process/stops-gracefully': 'malfunction',
  'process/has-kit': 'malfunction',
  'process/keeps-files': 'malfunction',
  'process/no-refused-call': 'malfunction',
  'database/transactions-end': 'malfunction',
  'database/locks-end': 'malfunction',
  'database/no-deadlock': 'malfunction',
  'database/names-exist': 'malfunction',
  'requests/succeed': 'malfunction',
  'steps/succeed': 'malfunction',
  'process/calls-end': 'missing-timeout',
  'process/answers': 'missing-timeout',
  [STEPS_END]: 'hang',
};

declare global {
  namespace Barksim {
    interface Rules extends Record<(typeof SERVICE_RULES)[number] | typeof STEPS_END, true> {}
  }
}
