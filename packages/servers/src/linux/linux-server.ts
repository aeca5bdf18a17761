/** Any Linux program as a real server. barksim knows nothing of its protocol. */
import { stripVTControlCharacters } from 'node:util';
import type { Duration } from '@barksim/authoring';
import { DURATION, toMicros } from '@barksim/authoring/internal';
import type { DeviceHost, NodeProcess, ProcessOptions } from '@barksim/services/internal';
import { checkArguments, ScenarioError, SECOND } from '@barksim/sim-core';
import * as s from '@barksim/sim-core/schema';
import type { CreateProtocol } from '../relay/protocol.ts';
import { realServer } from '../relay/real-server.ts';
import { Agreements } from './agreements.ts';
import { callerOf, describeProgram, PROGRAM_OPTIONS, type LinuxProgramOptions } from './linux-program.ts';
import { RaftLines, type ReadRaftView } from './raft-lines.ts';
import { checkAssertion } from './sdk-assertions.ts';

export interface LinuxServerOptions extends LinuxProgramOptions, Pick<ProcessOptions, 'onError'> {
  /** The port for clients. The boot has ended once the program listens on it. Its other ports work too. */
  readonly port: number;
  /**
   * The time between the first starts of two nodes, for a member that can only join a cluster with a leader.
   * Default: 0.
   */
  readonly stagger?: Duration;
  /**
   * Patterns for the lines that the nodes of a group print, by the name of their check. Lines with the same group `key`
   * must have the same group `value`. Without that group, they must come from the same node.
   */
  readonly agree?: Readonly<Record<string, RegExp>>;
  /**
   * For `raftKit`, if the program prints no `barksim-raft` lines. Gets each printed line, and its own last result since
   * the program started. Returns the node's whole Raft state as of that line, or nothing if the line says nothing about
   * it.
   */
  readonly raftView?: ReadRaftView;
}

/** A test waits only for the ports that are open after ten seconds. */
const MAX_DELAY_MICROS = 9 * SECOND;

/** In Rust, Java and Python, the process outlives such a thread. */
const FAILED_THREAD = /^(?:thread (?!'main').* panicked at |Exception in thread (?!"main"))/;

const OPTIONS = s.object<LinuxServerOptions>(
  {
    ...PROGRAM_OPTIONS,
    port: s.port,
    stagger: DURATION,
    agree: s.anObject('patterns by the names of their checks'),
    raftView: s.callable('a function from a printed line to { term, role, … }'),
    onError: s.anything,
  },
  { required: ['command', 'port'] },
);

/**
 * Runs an installed Linux program unchanged, on virtual time and on the simulated network. The program must
 * stay in the foreground and use TCP or UDP over IPv4. It may need a system call that barksim refuses.
 *
 * Throws ScenarioError if an option is invalid. A missing program is an error of the first run.
 *
 * @example
 * import { linuxServer } from 'barksim/servers';
 *
 * const cache = linuxServer({ command: 'memcached', args: ['--listen=0.0.0.0'], port: 11211 });
 */
export function linuxServer(options: LinuxServerOptions): NodeProcess {
  const caller = callerOf(linuxServer);
  return checkArguments(caller.locate, () => {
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
      throw new ScenarioError(
        `\`stagger\` starts ${host.name} too late: expected at most 9 s for all nodes`,
        undefined,
      );
    const checkAgreement = agreements.watch(host, run);
    const raftLines = new RaftLines(host, raftView);
    return {
      startDelayMicros: host.place.index * staggerMicros,
      variesBootTime: true,
      retriesJoin: true,
      takesLine: (line) => raftLines.read(stripVTControlCharacters(line)),
      onLine(line) {
        checkAssertion(host, line);
        if (FAILED_THREAD.test(line)) warnOfFailedThread(host, line);
        checkAgreement(stripVTControlCharacters(line));
      },
    };
  };
}

/** Only the wording of a line says so, and the program may recover. */
function warnOfFailedThread(host: DeviceHost, line: string): void {
  const [subject, seen] = ['has a thread that ends with an error', `${host.name} prints ${line}`];
  host.report({ rule: 'process/no-crash', subject, expected: 'no error ends a thread', seen, isWarning: true });
}
