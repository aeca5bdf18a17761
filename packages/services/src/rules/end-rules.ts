/**
 * The built-in rules that check processes at the end of a run. The run continues as long as a rule suspects a problem.
 *
 * A pending timer, such as a retry, may or may not fix the problem. So the run waits for the node's timers to fire,
 * then checks again.
 */
import type { EndRule, RuleFacts } from '@barksim/authoring/internal';
import type { Guest, TcpConnection } from '@barksim/processes';
import { HOUR, MINUTE, SECOND, type Micros, type Rule, type WorldView } from '@barksim/sim-core';
import { guestsOf, listWatched, watchedOf } from '../watch/watched-process.ts';
import { progressOf } from '../workload/test-contract.ts';
import { findUnanswered } from './answers.ts';
import { adviseOnLoop, findWaitingRequest } from './endless-retries.ts';
import { explainLoss } from './failing-over.ts';
import { routesToRecover } from './lasting-errors.ts';
import { findLastingErrors } from './lasting-errors.ts';
import { findLastingRetries } from './lasting-retries.ts';
import { findLeaks } from './leaks.ts';
import { CALLS_END, findStuckCalls } from './stuck-calls.ts';
import { WARNING_MICROS, type FindSuspicions } from './suspicion.ts';

/** The run doesn't wait for timers that are further away than this, since no client would wait that long. */
const LONGEST_WAIT_MICROS: Micros = HOUR;
/** How long a process gets to react after its timer fires. */
const REACTION_MICROS: Micros = 2 * SECOND;
/** Time allowed for keepalive probes. Node.js drops a dead connection ten seconds after the first probe. */
const PROBING_MICROS: Micros = MINUTE;

/** Stuck calls are checked first, because they are the root cause of any request that is waiting on them. */
export const END_RULES: readonly EndRule[] = [
  endRule(CALLS_END.rule, CALLS_END.expected, findStuckCalls),
  endRule('process/answers', 'when all faults are over, each HTTP request gets a complete response', findUnanswered),
  endRule('process/no-leak', 'files, sockets, timers and write queues do not pile up', findLeaks),
  endRule('process/retries-subside', 'when all faults are over, retries stop', findLastingRetries),
  namingLoss(recoveryRule()),
];

/** Creates the `process/recovers` rule, which reports failing routes and nodes that are down or not listening. */
function recoveryRule(): EndRule {
  const rule = 'process/recovers';
  const expected = 'when all faults are over, each route works again';
  const ofProcesses = endRule(rule, expected, findLastingErrors);
  return {
    rule,
    applies: (run) => routesToRecover(run) !== undefined,
    suspect(group, node, view, run) {
      if (view.isLost(node)) return [];
      const guests = guestsOf(view, node);
      if (routesToRecover(run)?.[group] === undefined || guests.some(({ tcp }) => tcp.listeningPorts.length > 0))
        return ofProcesses.suspect(group, node, view, run);
      const state = view.isUp(node) ? 'is running, but is not listening on any port' : 'is down';
      const advice = 'If startup fails, retry it or exit with an error';
      const seen = `${view.nameOf(node)} ${state}. It serves requests when there are no faults. ${advice}`;
      const aheadMicros = view.monotonicClockOf(node) - view.nowMicros;
      const dueMicros = findDueMicros(guests, run.faultsEndMicros + aheadMicros, run) - aheadMicros;
      return [{ rule, expected, subject: `${group} does not resume serving`, seen, node, dueMicros }];
    },
  };
}

/**
 * Adds "after a member is lost" to a rule's findings if a fault has permanently removed a cluster member. A broken
 * failover is a different bug from not recovering after a temporary fault.
 */
function namingLoss(plain: EndRule): EndRule {
  return {
    ...plain,
    suspect(group, node, view, run) {
      const suspicions = plain.suspect(group, node, view, run);
      const loss = suspicions.length === 0 ? undefined : explainLoss(view);
      if (loss === undefined) return suspicions;
      return suspicions.map((each) => ({
        ...each,
        subject: `${each.subject} after a member is lost`,
        expected: 'each route works again once the remaining cluster members have taken over',
        seen: `${view.nameOf(node)}${each.subject.slice(group.length)}. ${loss}`,
      }));
    },
  };
}

/** Describes a request that is unanswered because the server is stuck in a retry loop, if there is one. */
export function findRetryLoop(view: WorldView): string | undefined {
  for (const watched of listWatched(view)) {
    const request = findWaitingRequest(watched);
    const advice = request && adviseOnLoop(watched, request);
    if (advice !== undefined) return `${watched.hostName} has not answered ${request!.name}. ${advice}`;
  }
  return undefined;
}

function endRule(rule: Rule, expected: string, find: FindSuspicions): EndRule {
  return {
    rule,
    suspect(group, node, view, run) {
      const guests = guestsOf(view, node);
      const aheadMicros = view.monotonicClockOf(node) - view.nowMicros;
      const faultsEndMicros = run.faultsEndMicros + aheadMicros;
      const surroundings = {
        faultsEndMicros,
        usualRoutes: routesToRecover(run)?.[group] ?? [],
        isProbing: run.plan.workload !== undefined && progressOf(view)?.isProbing === true,
        isLost: ({ endpoints: { peer, id, side } }: TcpConnection): boolean =>
          !guestsOf(view, peer).some(({ tcp }) => tcp.hasOtherEnd(node, id, side)),
      };
      const suspicions = guests
        .map(watchedOf)
        .flatMap((watched) => (watched.options.isOn(rule) ? find(watched, surroundings) : []))
        // Ignore problems that began after the planned end, or new requests would keep the run going forever.
        .filter(({ sinceMicros }) => sinceMicros <= run.durationMicros + aheadMicros);
      return suspicions.map(({ subject, seen, about, cause, sinceMicros, isWarning = false, ...timing }) => ({
        rule,
        expected,
        subject: `${group} ${subject}`,
        seen: `${view.nameOf(node)} ${seen}`,
        about,
        cause: cause && { ...cause, subject: `${group} ${cause.subject}` },
        isWarning,
        node,
        dueMicros:
          isWarning && timing.awaitsTimers !== true
            ? run.durationMicros + (timing.isUndecided === true ? Infinity : WARNING_MICROS)
            : findDueMicros(guests, Math.max(sinceMicros, faultsEndMicros), run) - aheadMicros,
      }));
    },
  };
}

/**
 * Returns the time at which a wait that began at `sinceMicros` counts as endless: once the recovery limit has passed,
 * and every timer set by then has fired. Intervals get to fire twice, because a heartbeat sends a ping on one tick and
 * only notices the missing reply on the next. All times use the node's clock.
 */
function findDueMicros(guests: readonly Guest[], sinceMicros: Micros, { limitMicros }: RuleFacts): Micros {
  const usualMicros = sinceMicros + limitMicros;
  const wakeUps = guests.flatMap(({ timers, tcp }) => [
    ...timers.list().flatMap(({ isInterval, delayMicros, setAtMicros = 0 }) => {
      if (setAtMicros > usualMicros) return [];
      return isInterval ? Math.max(sinceMicros, setAtMicros) + 2 * delayMicros : setAtMicros + delayMicros;
    }),
    ...tcp.connections.map(({ keepAliveMicros = Infinity }) => sinceMicros + keepAliveMicros + PROBING_MICROS),
  ]);
  const awaited = wakeUps.filter((atMicros) => atMicros <= sinceMicros + LONGEST_WAIT_MICROS);
  return awaited.reduce((latest, atMicros) => Math.max(latest, atMicros + REACTION_MICROS), usualMicros);
}
