/** Runs any Linux program as a real server, without knowing anything about its protocol. */
import { stripVTControlCharacters } from 'node:util';
import type { Duration } from '@barksim/authoring';
import { DURATION, toMicros } from '@barksim/authoring/internal';
import type { DeviceHost, NodeProcess, ProcessOptions } from '@barksim/services/internal';
import { ScenarioError, SECOND } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import { defineServer } from '../process/define-server.ts';
import type { CreateProtocol } from '../relay/protocol.ts';
import { realServer } from '../relay/real-server.ts';
import { Agreements } from './agreements.ts';
import { describeProgram, PROGRAM_OPTIONS, type LinuxProgramOptions } from './linux-program.ts';
import { RaftLines, type ReadRaftView } from './raft-lines.ts';
import { checkAssertion } from './sdk-assertions.ts';

export interface LinuxServerOptions extends LinuxProgramOptions, Pick<ProcessOptions, 'onError'> {
  /** The client port. The program counts as started once it listens on it. It may use other ports too. */
  readonly port: number;
  /**
   * The delay between one node's first start and the next one's. Use it if members can only join a cluster that already
   * has a leader. Default: 0.
   */
  readonly stagger?: Duration;
  /**
   * Patterns to match against the nodes' output, keyed by check name. Each needs a capture group named `key`, and may
   * have one named `value`. Lines with the same key must have the same value or, without that group, come from the same
   * node. For example, `/election won: term=(?<key>\d+)/` checks that each term has at most one leader.
   */
  readonly agree?: Readonly<Record<string, RegExp>>;
  /**
   * Extracts the Raft state for `raftKit` from a program that doesn't print `barksim-raft` lines. It is called with
   * each output line and its own previous result since the program started. Return the node's full Raft state as of
   * that line, or nothing if the line is irrelevant.
   */
  readonly raftView?: ReadRaftView;
}

/** The longest that `stagger` may delay a node's start. A test only waits ten seconds for ports to open. */
const MAX_DELAY_MICROS = 9 * SECOND;

/** Matches an uncaught error in a background thread, which doesn't end the process in Rust, Java or Python. */
const FAILED_THREAD = /^(?:thread (?!'main').* panicked at |Exception in thread (?!"main"))/;

const OPTIONS = s.object<LinuxServerOptions>(
  {
    ...PROGRAM_OPTIONS,
    port: s.port,
    stagger: DURATION,
    agree: s.anObject('patterns by check name'),
    raftView: s.callable('a function that takes a line of output and returns { term, role, … }'),
    onError: s.anything,
  },
  { required: ['command', 'port'] },
);

/**
 * Runs an installed Linux program unchanged, on virtual time and on the simulated network. The program must
 * stay in the foreground and use TCP or UDP over IPv4. Not every system call is supported.
 *
 * Throws ScenarioError if an option is invalid. A missing program is reported on the first run.
 *
 * @example
 * import { linuxServer } from 'barksim/servers';
 *
 * const cache = linuxServer({ command: 'memcached', args: ['--listen=0.0.0.0'], port: 11211 });
 */
export function linuxServer(options: LinuxServerOptions): NodeProcess {
  return defineServer(linuxServer, (caller) => {
    s.checkOptions(options, OPTIONS, 'linuxServer()');
    const { port, onError, stagger } = options;
    return realServer({
      listening: { port, allowHalfOpen: true },
      describe: describeProgram(options, { port }, caller),
      createProtocol: protocolOf(options),
      protocolOptions: [stagger, options.agree],
      isBlackBox: true,
      ...(onError && { onError }),
    });
  });
}

function protocolOf({ agree = {}, stagger, raftView }: LinuxServerOptions): CreateProtocol {
  const agreements = new Agreements(agree);
  const staggerMicros = stagger === undefined ? 0 : toMicros(stagger, '`stagger`');
  return (_link, host, _previous, run) => {
    if (host.place.index * staggerMicros > MAX_DELAY_MICROS)
      throw new ScenarioError(`\`stagger\` starts ${host.name} too late: expected at most 9 s for all nodes`);
    const checkAgreement = agreements.watch(host, run);
    const raftLines = new RaftLines(host, raftView);
    return {
      startDelayMicros: host.place.index * staggerMicros,
      variesBootTime: true,
      retriesJoin: true,
      isUnderTest: true,
      takesLine: (line) => raftLines.read(stripVTControlCharacters(line)),
      onLine(line) {
        checkAssertion(host, line);
        if (FAILED_THREAD.test(line)) warnOfFailedThread(host, line);
        checkAgreement(stripVTControlCharacters(line));
      },
    };
  };
}

/** Warns that a background thread crashed. It isn't a violation, since we only infer it from a log line. */
function warnOfFailedThread(host: DeviceHost, line: string): void {
  const subject = 'has a thread that ends with an error';
  const seen = `${host.name} prints ${line}`;
  host.report({ rule: 'process/no-crash', subject, expected: 'no thread exits with an error', seen, isWarning: true });
}
