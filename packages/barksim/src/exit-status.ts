import type { ReplayOutcome } from '@barksim/fuzzer';

/** The CLI's exit statuses. Scripts and CI jobs rely on these numbers. */
export const EXIT = {
  pass: 0,
  violation: 1,
  /** The arguments, an input file or the scenario are invalid, or a program misuses barksim's API. */
  usage: 2,
  /** A harness error, a nondeterministic seed, or incomplete output. */
  harness: 3,
  /** No property was violated, but too little was tested, or a check could not be decided. */
  inconclusive: 4,
  interrupted: 130,
} as const;

export type ExitStatus = (typeof EXIT)[keyof typeof EXIT];

export const REPLAY_STATUS: Readonly<Record<ReplayOutcome, ExitStatus>> = {
  reproduced: EXIT.violation,
  different: EXIT.violation,
  'not-reproduced': EXIT.pass,
  outdated: EXIT.inconclusive,
  unchecked: EXIT.usage,
  inconclusive: EXIT.inconclusive,
  nondeterministic: EXIT.harness,
};
