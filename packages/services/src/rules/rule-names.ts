/** The names of the built-in rules for services and their databases (docs/reference/rules.md). */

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
  'process/no-refused-call',
  'database/transactions-end',
  'database/locks-end',
  'database/no-deadlock',
  'database/names-exist',
  'data/serializable',
  'data/atomic',
  'data/compared',
  'requests/succeed',
  'steps/succeed',
  'writes/succeed',
] as const;

declare global {
  namespace Barksim {
    interface Rules extends Record<(typeof SERVICE_RULES)[number], true> {}
  }
}
