/**
 * A profiling run is a fault-free run that records the nodes' timeouts, calls and resource use, so that faults can
 * target them. The resulting profile depends only on the code, so all shards get the same one.
 */
import {
  MILLISECOND,
  NO_FAULTS,
  nodeKindOf,
  withWrappedHost,
  type Call,
  type Host,
  type Micros,
  type NodeId,
  type NodeSpec,
  type Plan,
  type RunOptions,
  type RunReport,
  type RuntimeProbe,
  type Scenario,
  type TimerId,
} from '@barksim/sim-core';
import { DISK_METHODS, diskCallOf, nameRoute, OpenRun, SYNC_CALL } from '@barksim/sim-core/internal';
import type { Cluster } from './cluster.ts';
import type { ActivityProfile, ProfiledCall } from './random-faults/profile.ts';

const DEFAULT_TIMEOUT: Micros = 100 * MILLISECOND;
/** A timer counts as a call's timeout if the two start no more than this far apart. */
const NEAR_MICROS: Micros = 10 * MILLISECOND;
/**
 * If a fault-free run has a chain of this many messages, each caused by the one before, we assume that the nodes
 * exchange messages nonstop by design.
 */
const BUSY_HOPS = 100;

/** All the timers that share a call site or a timer type. */
interface TimerUse {
  readonly delays: Micros[];
  /** Whether the program ever reset or canceled one of these timers, which suggests that they are timeouts. */
  isTimeout: boolean;
}

/** A point in time at which a node made a call or set a timer. */
interface Moment {
  readonly atMicros: Micros;
  readonly callKey?: string;
  readonly timer?: TimerUse;
}

export interface ProfilingSetup {
  readonly scenario: Scenario;
  /** A plan without faults. */
  readonly plan: Plan;
  readonly cluster: Cluster;
  readonly options?: Pick<RunOptions, 'watchesFields'> | undefined;
}

export interface Profiled<Profile = ActivityProfile> {
  readonly profile: Profile;
  /** The profiling run's report. Absent if the profile comes from a cache. */
  readonly report?: RunReport;
}

/** A run that records the nodes' activity, without affecting it. */
export class ProfilingRun extends OpenRun {
  readonly #recorder: ActivityRecorder;

  /** `addToProbe` is called for each node and returns extra methods for its `host.probe`. */
  constructor({ scenario, plan, cluster, options }: ProfilingSetup, addToProbe?: (group: string) => object) {
    const recorder = new ActivityRecorder(cluster, () => this);
    const observe = (node: NodeSpec, id: NodeId): NodeSpec =>
      recorder.observe(node, cluster.groupOf(id), addToProbe?.(cluster.groupOf(id)));
    const build: Scenario['build'] = (given) => {
      const spec = scenario.build(given);
      return { ...spec, nodes: spec.nodes.map(observe) };
    };
    super({ ...scenario, build }, NO_FAULTS, { ...options, plan });
    this.#recorder = recorder;
  }

  /** Returns the profile recorded so far. */
  profile(): ActivityProfile {
    const { events, fingerprint, extraWork } = this;
    return { profilingRun: { events, fingerprint }, work: events + extraWork, ...this.#recorder.activity() };
  }
}

/**
 * Profiles a scenario made up of state machines. Only the calls and timers up to `untilMicros` count. The `services`
 * package profiles scenarios with processes.
 */
export function runProfiling(setup: ProfilingSetup, untilMicros: Micros): Profiled {
  const run = new ProfilingRun(setup);
  try {
    run.boot();
    run.runUntil(untilMicros);
    const early = run.profile();
    const report = run.finish();
    // Timers are set early, but a message loop or the first write can come at any time.
    const { profilingRun, diskUsers, busyRoutes } = run.profile();
    return { profile: { ...early, profilingRun, diskUsers, busyRoutes }, report };
  } finally {
    run.dispose();
  }
}

class ActivityRecorder {
  readonly #busyRoutes = new Set<string>();
  readonly #diskUsers = new Set<string>();
  readonly #uses = { usesNetwork: false, sendsDatagrams: false, opensConnections: false };
  readonly #contacts = new Map<string, readonly [string, string]>();
  readonly #timers = new Map<string, TimerUse>();
  readonly #calls = new Map<string, Omit<ProfiledCall, 'timeouts'> & { readonly times: Micros[] }>();
  /** Each node's calls and timers, in chronological order. */
  readonly #moments: Moment[][] = [];
  readonly #cluster: Cluster;
  readonly #run: () => OpenRun;

  constructor(cluster: Cluster, run: () => OpenRun) {
    this.#run = run;
    this.#cluster = cluster;
  }

  /** Wraps a node's program to record its activity. */
  observe(node: NodeSpec, group: string, addedToProbe: object | undefined): NodeSpec {
    const moments: Moment[] = [];
    this.#moments.push(moments);
    const program = withWrappedHost(node.program, (host) => {
      const noteCall = ({ kind, medium, isAtomic, isCommit = false, uploadBytes, isRead, callee }: Call): undefined => {
        const callKey = `${group} ${kind}`;
        const atMicros = host.clock.monotonic();
        if (!this.#calls.has(callKey)) {
          const groups = { group, ...(callee !== undefined && { calleeGroup: this.#cluster.groupOf(callee) }) };
          const traits = { isCommit, onlyReads: isRead?.() ?? false, ...(isAtomic && { isAtomic }) };
          this.#calls.set(callKey, { kind, medium, ...traits, ...groups, times: [] });
        }
        if (uploadBytes !== undefined) this.#calls.set(callKey, { ...this.#calls.get(callKey)!, uploadBytes });
        this.#calls.get(callKey)!.times.push(atMicros);
        moments.push({ atMicros, callKey });
        if (medium === 'file') this.#diskUsers.add(group);
      };
      const noteWrite = (call: Call): undefined => {
        // Count one sync for each batch of writes, because `sendWhenDurable` syncs implicitly.
        const startsBatch = node.program.onSyncFailed !== undefined && (host.probe as RuntimeProbe).isDiskClean();
        if (startsBatch) noteCall(SYNC_CALL);
        noteCall(call);
      };
      const watchTimer = (site: string, delay: Micros): (() => void) => {
        const name = `${node.program.kind} ${site}`;
        const timer = this.#timers.getOrInsert(name, { delays: [], isTimeout: false });
        timer.delays.push(delay);
        moments.push({ atMicros: host.clock.monotonic(), timer });
        return () => void (timer.isTimeout = true);
      };
      const attachFiles: RuntimeProbe['attachFiles'] = (files) => {
        this.#diskUsers.add(group);
        return (host.probe as RuntimeProbe).attachFiles(files);
      };
      const probeOverrides: Partial<RuntimeProbe> = { beginCall: noteCall, watchTimer, attachFiles, ...addedToProbe };
      const { reportsCalls = false } = nodeKindOf(node.program);
      return {
        ...(reportsCalls
          ? { probe: forward(host.probe as RuntimeProbe, (name) => probeOverrides[name]) }
          : { ...observeTimers(host, watchTimer), disk: this.#observeDisk(host, group, noteWrite) }),
        ...this.#observeUse(host, reportsCalls ? undefined : noteCall),
      };
    });
    return { ...node, program };
  }

  #observeDisk({ disk }: Host, group: string, noteCall: (call: Call) => undefined): Host['disk'] {
    const observed = (open: 'file' | 'cell' | 'log') => (name: string) =>
      forward<object>(disk[open](name), (member) => {
        const method = DISK_METHODS.find((each) => each === member);
        return method && noteCall(diskCallOf(method, name));
      });
    return forward(disk, (member) => {
      this.#diskUsers.add(group);
      return member === 'file' || member === 'cell' || member === 'log' ? observed(member) : undefined;
    });
  }

  #observeUse(host: Host, noteCall: ((call: Call) => void) | undefined): Partial<Host> {
    const { handshakeType, datagramType } = this.#cluster.nodeKinds[host.id]!;
    const observed =
      (send: 'send' | 'sendWhenDurable'): Host['send'] =>
      (to, message) => {
        this.#uses.usesNetwork ||= to !== host.id;
        const isContact = message.type === handshakeType || message.type === datagramType;
        if (isContact && to !== host.id) this.#noteContact(this.#cluster.groupOf(host.id), this.#cluster.groupOf(to));
        const isDatagram = handshakeType === undefined || message.type === datagramType;
        this.#uses.sendsDatagrams ||= isDatagram && to !== host.id;
        this.#uses.opensConnections ||= message.type === handshakeType;
        if (to !== host.id) noteCall?.({ kind: message.type, medium: 'message' });
        host[send](to, message);
        const { hops, view } = this.#run();
        if (hops >= BUSY_HOPS) this.#busyRoutes.add(nameRoute(view.kindOf(host.id), message.type));
      };
    return { send: observed('send'), sendWhenDurable: observed('sendWhenDurable') };
  }

  #noteContact(from: string, to: string): void {
    this.#contacts.set(`${from} ${to}`, [from, to]);
  }

  activity(): Omit<ActivityProfile, 'profilingRun' | 'work'> {
    const all = [...this.#timers.values()];
    const canceled = all.filter(({ isTimeout }) => isTimeout);
    const timeouts = medianDelaysOf(canceled.length > 0 ? canceled : all);
    return {
      timeouts: timeouts.length > 0 ? timeouts : [DEFAULT_TIMEOUT],
      timers: medianDelaysOf(all),
      calls: this.#listCalls(),
      diskUsers: [...this.#diskUsers],
      ...this.#uses,
      contacts: [...this.#contacts.values()],
      busyRoutes: [...this.#busyRoutes],
    };
  }

  #listCalls(): ProfiledCall[] {
    const timeouts = new Map([...this.#calls.keys()].map((key) => [key, new Set<TimerUse>()]));
    for (const moments of this.#moments) {
      for (const [at, { callKey }] of moments.entries()) {
        if (callKey === undefined) continue;
        for (const { timer } of neighborsOf(moments, at)) if (timer?.isTimeout) timeouts.get(callKey)!.add(timer);
      }
    }
    return [...this.#calls].map(([key, call]) => ({
      ...call,
      times: [...call.times],
      timeouts: medianDelaysOf([...timeouts.get(key)!]),
    }));
  }
}

/** To find the timer that acts as a call's timeout, we search this many calls and timers before and after it. */
const MAX_NEIGHBORS = 8;

function neighborsOf(moments: readonly Moment[], at: number): Moment[] {
  const around = moments.slice(Math.max(0, at - MAX_NEIGHBORS), at + MAX_NEIGHBORS);
  return around.filter(({ atMicros }) => Math.abs(atMicros - moments[at]!.atMicros) <= NEAR_MICROS);
}

/** Returns host methods that report timers to `watchTimer`, grouped by type. */
function observeTimers(host: Host, watchTimer: NonNullable<RuntimeProbe['watchTimer']>): Partial<Host> {
  const markTimeout = new Map<TimerId, () => void>();
  return {
    after(delay, timer) {
      const timerId = host.after(delay, timer);
      markTimeout.set(timerId, watchTimer(timer.type, delay));
      return timerId;
    },
    resetTimer(timer, delay) {
      const isPending = host.resetTimer(timer, delay);
      if (isPending) markTimeout.get(timer)?.();
      return isPending;
    },
    cancelTimer(timer) {
      // Ids aren't reused, so it's safe for a program to cancel a timer that has already fired.
      markTimeout.get(timer)?.();
      host.cancelTimer(timer);
    },
  };
}

/** Returns a proxy that calls `replace` on every member access and falls back to `target` if that returns nothing. */
export function forward<Target extends object>(target: Target, replace: (name: keyof Target) => unknown): Target {
  return new Proxy(target, {
    get(_, name) {
      const member = replace(name as keyof Target) ?? target[name as keyof Target];
      return typeof member === 'function' ? member.bind(target) : member;
    },
  });
}

/** Returns each timer's median delay, leaving out delays of a microsecond or less. */
function medianDelaysOf(timers: readonly TimerUse[]): Micros[] {
  const medians = timers.map(({ delays }) => delays.toSorted((left, right) => left - right)[delays.length >> 1]!);
  return medians.filter((median) => median > 1);
}
