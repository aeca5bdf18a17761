/** Forwards a process's events to the code that checks built-in rules, injects faults into calls and writes traces. */
import {
  currentStack,
  locateCall,
  stackUnlessSkipped,
  type Guest,
  type GuestListener,
  type Timeout,
} from '@barksim/processes';
import { ConnectionProxy } from '../faults/effects/connection-proxy.ts';
import { FileCalls } from '../faults/effects/file-calls.ts';
import { ProcessEffects } from '../faults/effects/process-effects.ts';
import { watchJoining } from '../obligations/members.ts';
import { checkOutput, reportAssertion } from '../rules/assertions.ts';
import { stopBusyProcess } from '../rules/busy-loops.ts';
import { checkStop } from '../rules/graceful-stop.ts';
import { createLiveRules } from '../rules/live-rules.ts';
import { adviseLocalhost } from '../rules/localhost.ts';
import { checkEnd } from '../rules/process-end.ts';
import { stubCalls } from '../serial-runs/snapshots/stub-calls.ts';
import { GuestActivity } from '../watch/activity/guest-activity.ts';
import { SqliteTracer } from '../watch/activity/sqlite-tracer.ts';
import { ClientConnection } from '../watch/client-connection.ts';
import { effectsOf, noteFileCall } from '../watch/effects.ts';
import type { ProfilingProbe } from '../watch/service-status.ts';
import { WatchedProcess, type RuleOptions } from '../watch/watched-process.ts';
import { WatchedSocket } from '../watch/watched-socket.ts';

export function listenTo(guest: Guest, options: RuleOptions): GuestListener {
  const watched = new WatchedProcess(guest, options, createLiveRules);
  const trace = guest.probe.activityTrace();
  const activity = trace && new GuestActivity(watched, trace);
  const fileCalls = new FileCalls(guest, activity?.files);
  const effects = new ProcessEffects(guest);
  const { requests, resources, callHistory, lastOutput } = watched;
  // A real server's replication traffic and heartbeats aren't calls, so rules, targeted faults and stories ignore them.
  const makesCalls = guest.options.createDevice === undefined;
  return {
    beforeEffect: () => fileCalls.stopIfDue(),
    onBusy: (step, limit) => stopBusyProcess(watched, step, limit),
    onEnd() {
      const isMain = guest === guest.machine.main;
      if (isMain) activity?.noteExit();
      checkEnd(watched);
      if (isMain) checkStop(watched);
    },

    onOutput(text, isDetail) {
      if (!isDetail) lastOutput.add(text);
      if (!isDetail) activity?.print(text);
      if (!isDetail) (guest.probe as ProfilingProbe).watchLine?.(guest.mask(text));
      checkOutput(watched, text);
    },
    onAssertionFailed: (text) => reportAssertion(watched, text),

    onTimerSet(timer) {
      watched.noteTimer(timer.delayMicros);
      activity?.noteTimer(timer);
      return watchTimer(guest, timer);
    },
    onIntervalSet: (timer) => resources.openInterval(timer, stackUnlessSkipped(guest.probe, 'interval-stack')),
    onTimerCleared: (timer) => resources.close(resources.findInterval(timer)),
    onTimerFired: (timer) => callHistory.noteTimer(timer),
    stallMicros: (dateMicros) => effects.stallMicros(dateMicros),
    poolDelayMicros: () => effects.find('slow-thread-pool')?.delayMicros ?? 0,

    readDelayMicros: () => effects.find('slow-reader')?.delayMicros ?? 0,
    findsIpv6: () => effects.find('dual-stack') !== undefined,
    onConnect(connection, stack) {
      if (!makesCalls) {
        connection.interceptor = { onWrite: () => effects.onTransfer(connection) };
        return undefined;
      }
      effectsOf(guest.machine).sends += 1;
      const { peer, remotePort } = connection.endpoints;
      const socket = new WatchedSocket(watched, connection, resources.siteOf('socket', stack, `${peer}:${remotePort}`));
      const client = new ClientConnection(watched, activity, socket.record);
      connection.interceptor = new ConnectionProxy(guest, client, () => effects.onTransfer(connection));
      socket.tracer = client.tracer;
      return socket;
    },
    onListen(stack) {
      const site = resources.siteOf('accepted socket', stack);
      return (connection) => {
        const { side, id } = connection.endpoints;
        const socket = new WatchedSocket(watched, connection, site);
        if (activity !== undefined && side === 'server') {
          activity.connections.push(connection.endpoints);
          const worker = guest.options.child?.member?.id;
          socket.tracer = {
            onData: (length) => activity.deliveries.get(id)?.noteArrival(length, connection.writtenBytes, worker),
          };
        }
        socket.onOpen();
        return socket;
      };
    },
    onDatagram(to, bytes) {
      effectsOf(guest.machine).sends += 1;
      if (makesCalls) activity?.noteDatagram(to, bytes);
    },
    onReceive: watchJoining(guest),
    onUnknownHost: (name) => guest.probe.countRequest(name)('unknown host'),
    onClosedLocalPort: (port) => adviseLocalhost(watched, port),

    onRequest(served) {
      effects.onRequest(served);
      const request = requests.add(served);
      stubCalls.get(guest.machine)?.add(request);
      activity?.noteRequest(request);
      return requests.listenTo(request);
    },
    onFetch: (method, url) => activity?.announceUrl(method, url),

    onFileCall(call, written) {
      noteFileCall(guest, call);
      return fileCalls.begin(call, written);
    },
    onFileOpen: (path, stack) => resources.openFile(path, stack),
    ...(activity && listenForActivity(guest, activity)),
  };
}

/** Returns the listener methods that are only needed when a run traces activity. */
function listenForActivity(guest: Guest, activity: GuestActivity): GuestListener {
  return {
    onEventEnd: () => activity.endEvent(),
    onExitCall: () => activity.noteExitCall(),
    onDispose: () => activity.dispose(),
    onUncaughtPrinted: (description) => activity.print(description),
    onClientRequest: (method, host, path) => activity.announce(method, host, path),
    files: activity.files,
    onDatabaseOpen: (database, name) => new SqliteTracer(guest, activity, database, name),
  };
}

/**
 * Records a timer during the fault-free run that profiles the program. Call the returned function if the timer turns
 * out to be an operation's timeout. Timers set by Node.js itself are included, because that's how socket timeouts are
 * set, but Node's internal intervals are ignored.
 */
function watchTimer({ probe, options }: Guest, timer: Timeout): (() => void) | undefined {
  if (probe.watchTimer === undefined) return undefined;
  const { isInterval, delayMicros } = timer;
  // A real server's relay sets a timer for every wakeup, and stack traces are slow.
  const site = options.createDevice === undefined ? locateCall(currentStack()) : 'its wakeups';
  if (site !== undefined) (probe as ProfilingProbe).watchOwnTimer?.(site, timer);
  return site === undefined && isInterval
    ? undefined
    : probe.watchTimer(site ?? `${delayMicros} us in Node.js`, delayMicros);
}
