/** A run's results so far: what it found, what it tested, and which values its reports must mask. */
import type { Reporter } from '../properties/observer.ts';
import { Tally } from '../properties/tested.ts';
import { Secrets, type CreateMask } from '../trace/secrets.ts';
import { FindingLog, type FindingOptions, type RunProgress } from './finding-log.ts';
import type { WorldSpec } from './world-spec.ts';

export interface ResultOptions {
  readonly findings?: FindingOptions;
  readonly createMask?: CreateMask | undefined;
  /** Credentials to mask in output, found in earlier executions of this run. New ones are added to this set. */
  readonly learnedSecrets?: Set<string>;
}

export class RunResults {
  readonly findings: FindingLog;
  readonly tally = new Tally();
  readonly secrets: Secrets;

  constructor(run: RunProgress, spec: Pick<WorldSpec, 'harms' | 'onlyHarm' | 'clients'>, options: ResultOptions) {
    this.secrets = new Secrets(options.createMask, options.learnedSecrets);
    this.findings = new FindingLog(run, this, spec, options.findings);
  }

  /** Returns the reporter through which an observer adds to these results. */
  createReporter(): Reporter {
    const { findings, tally } = this;
    return {
      violation: (property, expected, seen, nodes, events) => {
        if (findings.isChecked(property)) findings.violation(property, expected, seen, nodes, events);
        else findings.ignore(property, seen, nodes[0]);
      },
      sometimes: (name) => tally.sometimes(name),
      inconclusive: (property, reason) => {
        if (findings.isChecked(property)) findings.giveUp(property, reason);
      },
    };
  }

  /** Returns the parts that a checkpoint holds. */
  save() {
    const { firstViolation, inconclusive } = this.findings;
    return { firstViolation, inconclusive, coverage: [...this.tally.coverage] };
  }

  load(saved: ReturnType<RunResults['save']>): void {
    const { findings, tally } = this;
    findings.firstViolation = saved.firstViolation;
    findings.inconclusive.splice(0, Infinity, ...saved.inconclusive);
    tally.coverage.clear();
    for (const [name, count] of saved.coverage) tally.coverage.set(name, count);
  }
}
