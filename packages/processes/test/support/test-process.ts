/** A minimal process node for tests. Its listener only stops busy processes and reports failed ones. */
import type { NodeKind } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import {
  baseDirectoryOf,
  createProcessProgram,
  describeProgram,
  MESSAGE_TYPES,
  NODE_PROCESS,
  PROGRAM_OPTIONS,
  type Guest,
  type GuestListener,
  type ProcessCluster,
  type ProcessState,
  type ProgramOptions,
} from '../../src/index.ts';

declare global {
  namespace Barksim {
    interface Rules {
      'process/no-crash': true;
    }
  }
}

export interface TestProcess {
  readonly nodeKind: NodeKind<ProcessState>;
  readonly messageTypes: readonly string[];
  createProgram(group: string, cluster: ProcessCluster): ReturnType<typeof createProcessProgram>;
}

export interface TestProcessOptions extends ProgramOptions {
  /** Whether to tolerate uncaught errors and nonzero exit codes instead of reporting a violation. */
  readonly mayFail?: boolean;
  readonly listen?: (guest: Guest) => GuestListener;
}

export function testProcess(file: string, options: TestProcessOptions = {}): TestProcess {
  s.checkOptions(options, s.object(PROGRAM_OPTIONS, { others: s.anything }), 'testProcess()');
  const place = describeProgram(file, options, baseDirectoryOf(testProcess));
  const createListener = (guest: Guest): GuestListener => ({
    onBusy() {
      guest.exitCode = 1;
      return true;
    },
    ...(options.mayFail !== true && { onEnd: () => reportFailure(guest) }),
    ...options.listen?.(guest),
  });
  return {
    nodeKind: NODE_PROCESS,
    messageTypes: MESSAGE_TYPES,
    createProgram: (group, cluster) => createProcessProgram(group, { ...place(group, cluster), createListener }),
  };
}

function reportFailure({ options, uncaught, exitCode, probe, hostName }: Guest): void {
  if (options.child !== undefined || (uncaught === undefined && exitCode === 0)) return;
  probe.report({
    rule: 'process/no-crash',
    subject: `${hostName} fails`,
    expected: 'no error ends the process',
    seen: uncaught?.description ?? `${hostName} exits with code ${exitCode}`,
  });
}
