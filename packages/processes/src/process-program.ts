/** The node program of all simulated processes. It passes messages and timers on to the process. */
import {
  DiskError,
  type Host,
  type Micros,
  type NodeId,
  type NodeKind,
  type NodeProgram,
  type Rule,
} from '@barksim/sim-core';
import { createGlobals } from './guest/guest-globals.ts';
import type { GuestOptions } from './guest/guest-options.ts';
import type { DurabilityTimer } from './guest/guest-syncs.ts';
import { Guest, UNSETTLED_AWAIT } from './guest/guest.ts';
import type { Life } from './guest/life.ts';
import type { SystemCallTimer } from './guest/thread-pool.ts';
import { createInspector } from './inspector.ts';
import { ModuleLoader } from './loader/module-loader.ts';
import { BuiltinModules } from './modules/builtin-modules.ts';
import type { UnansweredRequest } from './modules/unanswered-requests.ts';
import { processRealm } from './realm/realm.ts';
import { replyWithoutConnection, SEGMENT_TYPES, type Segment, type Syn } from './tcp/segment.ts';
import { TcpStack, type TcpTimer } from './tcp/tcp-stack.ts';
import { UdpStack, type Datagram } from './udp/udp-stack.ts';
import { waitForServers } from './wait-for-servers.ts';

/** What properties see of a process. The memory of the process itself is opaque. */
export interface ProcessState {
  /** The values that the process shows with `expose`, by name. */
  exposed: Readonly<Record<string, unknown>>;
}

export type ProcessTimer =
  | { readonly type: 'setTimeout' }
  | { readonly type: 'setImmediate' }
  | SystemCallTimer
  | DurabilityTimer
  | TcpTimer;

/**
 * Which ends of a process are violations. `report-exits`: an error that nothing catches, and an exit code other than 0.
 * `report`: only the error. `restart`: none. The process starts again after other ends than exit code 0.
 */
export type ErrorPolicy = 'report-exits' | 'report' | 'restart';

/** Returns the rule that this end of a process violates, if any. `isUncaught`: whether an error ended it. */
export type JudgeEnd = (isUncaught: boolean) => keyof typeof EXPECTED | undefined;

const EXPECTED = {
  'process/no-crash': 'no error ends the process',
  'process/stays-up': 'without faults, no error ends the process',
} satisfies Partial<Record<Rule, string>>;

const lives = new WeakMap<ProcessState, Life>();

export const MESSAGE_TYPES = [...SEGMENT_TYPES, 'udp'] as const;

export const NODE_PROCESS: NodeKind<ProcessState> = {
  name: 'Node.js process',
  canCheckpoint: false,
  runsOn: [],
  eventCost: 50,
  features: ['dns', 'connections', 'partial-writes', 'long-timeouts'],
  protocolAdvice:
    'expected TCP or UDP. Write the sender as a nodeProcess() too; a client records its operations with `history` from barksim/inside',
  countsActions: true,
  realm: processRealm,
  inspector: createInspector((state) => lives.get(state)),
  onProcessEnd: (state, host) => lives.get(state)?.tcp.closeAll(host),
  onMessageAfterEnd(message, from, host) {
    const reply = message.type === 'udp' ? undefined : replyWithoutConnection(message as Segment);
    if (reply !== undefined) host.send(from, reply);
  },
  onMessageDuringPause(state, message, from, host) {
    const reply = message.type === 'syn' ? lives.get(state)?.tcp.replyDuringPause(from, message as Syn) : undefined;
    if (reply !== undefined) host.send(from, reply);
  },
  breakConnection: (state, how) => lives.get(state)?.tcp.breakNextTransfer(how),
  dispose: (state) => lives.get(state)?.guest.dispose(),
};

/** Returns an HTTP request that a running process does not answer. Requests count if they arrive between these times. */
export function findUnansweredRequest(
  state: ProcessState,
  fromMicros: Micros,
  untilMicros: Micros,
): UnansweredRequest | undefined {
  const guest = lives.get(state)?.guest;
  return guest?.unansweredRequests.find(fromMicros, untilMicros, guest.clock.eventMicros);
}

export function createProcessProgram(
  kind: string,
  options: GuestOptions,
  judgeEnd: JudgeEnd,
): NodeProgram<ProcessState, Segment | Datagram, ProcessTimer, unknown> {
  /** Lets the process handle an event. Then ends the program if the process has ended. */
  function handle({ guest, tcp }: Life, state: ProcessState, host: Host, body: () => void): void {
    try {
      guest.handleEvent(host, body);
      if (guest.exposed.size > 0) state.exposed = guest.readExposed();
    } finally {
      guest.changes.endEvent();
      guest.topLevelCalls.isWatching = false;
    }
    if (guest.exitCode === undefined) return;
    tcp.closeAll(host);
    const { uncaught, exitCode } = guest;
    // As for other programs, a process may stop because of a failing disk. It starts again later.
    const isFromDiskFault = uncaught === undefined ? guest.hasDiskFault : isDiskFault(uncaught.error);
    const hasFailed = (uncaught !== undefined || exitCode !== 0) && !isFromDiskFault;
    const rule = hasFailed ? judgeEnd(uncaught !== undefined) : undefined;
    if (rule !== undefined) {
      host.probe.always(false, rule, EXPECTED[rule], uncaught?.description ?? describeExit(guest));
      // Test runners show its stack.
      if (uncaught !== undefined) throw uncaught.error;
    }
    const pending = exitCode === 0 && guest.hasRunOutOfWork ? guest.topLevelCalls.findPending() : undefined;
    if (pending !== undefined) {
      const seen = `${guest.hostName} exits with nothing left to do, but the call at ${pending} still waits`;
      host.probe.always(
        false,
        'process/finishes',
        'the functions that a program starts return (disable this rule for a loop in the background)',
        seen,
      );
    }
    host.exit(exitCode);
  }

  return {
    kind,
    messageTypes: MESSAGE_TYPES,
    timerTypes: ['setTimeout', 'setImmediate', 'system-call', 'durable', 'tcp'],
    start(host) {
      const guest = new Guest(host as Host, options);
      const life = { guest, tcp: new TcpStack(guest), udp: new UdpStack(guest) };
      const state: ProcessState = { exposed: {} };
      try {
        const isFirstLife = host.clock.monotonic() === 0;
        const start = (): void => {
          const loader = createLoader(life);
          guest.topLevelCalls.isWatching = options.isOn?.('process/finishes') === true;
          loader.runMain();
        };
        handle(life, state, host as Host, () =>
          guest.enter(() => waitForServers(guest, life.tcp, isFirstLife ? options.waitFor : [], start)),
        );
      } catch (error) {
        guest.dispose();
        throw error;
      }
      lives.set(state, life);
      return state;
    },
    onMessage(state, message, from: NodeId, host) {
      const life = lives.get(state)!;
      life.guest.busyLoops.reset();
      life.guest.countTransfer(message);
      handle(life, state, host as Host, () => {
        life.guest.timers.beginPoll();
        if (life.guest.isDead) return;
        if (message.type === 'udp') life.udp.receive(from, message);
        else life.tcp.receive(from, message);
      });
    },
    onTimer(state, timer, host) {
      const life = lives.get(state)!;
      handle(life, state, host as Host, () => fire(life, timer));
    },
    onSyncFailed(state, error, host) {
      const life = lives.get(state)!;
      handle(life, state, host as Host, () => life.guest.syncs.onSyncFailed(error));
    },
    nodeKind: NODE_PROCESS,
  };
}

function describeExit({ hostName, exitCode, isLoading, lastOutput }: Guest): string {
  const reason = isLoading && exitCode === UNSETTLED_AWAIT ? ', because its top-level await can never end' : '';
  return `${hostName} exits with code ${exitCode}${reason}; ${lastOutput.describe()}`;
}

function isDiskFault(error: unknown): boolean {
  return error instanceof Error && error.cause instanceof DiskError;
}

function createLoader(life: Life): ModuleLoader {
  const { guest } = life;
  const globals = createGlobals(life, (name) => builtins.get(name));
  const builtins: BuiltinModules = new BuiltinModules(life, globals, () => loader.commonJs.Module);
  const loader: ModuleLoader = new ModuleLoader(guest, builtins);
  return loader;
}

function fire({ guest, tcp }: Life, timer: ProcessTimer): void {
  if (timer.type !== 'setImmediate') guest.busyLoops.reset();
  if (timer.type === 'system-call' || timer.type === 'durable') guest.timers.beginPoll();
  switch (timer.type) {
    case 'setTimeout':
      return guest.timers.fireTimers();
    case 'setImmediate':
      return guest.timers.fireImmediates();
    case 'system-call':
      return guest.threadPool.onSystemCall(timer.call);
    case 'durable':
      return guest.syncs.onDurable(timer.wait);
    case 'tcp':
      return tcp.onTimer(timer);
  }
}
