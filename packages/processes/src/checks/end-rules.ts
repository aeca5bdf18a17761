/** The built-in rules that judge processes at the end of a run. While one has a suspicion, the run goes on. */
import type { NodeView, Property } from '@barksim/authoring';
import type { Rule, WorldView } from '@barksim/sim-core';
import type { Life } from '../guest/life.ts';
import { findMachine, type ProcessState } from '../process-program.ts';
import type { TcpConnection } from '../tcp/tcp-connection.ts';
import { findUnanswered } from './answers.ts';
import { findLastingErrors, TIME_TO_RECOVER } from './lasting-errors.ts';
import { findLeaks } from './leaks.ts';
import { findLastingRetries } from './lasting-retries.ts';
import { findStuckCalls } from './stuck-calls.ts';
import { PATIENCE, type FindSuspicions } from './suspicion.ts';

type Groups = Readonly<Record<string, NodeView<ProcessState> | readonly NodeView<ProcessState>[]>>;

/** A stuck call comes first, because it is the cause if a request waits for it. */
export const END_RULES: readonly Property[] = [
  endRule('process/calls-end', 'when all faults are over, each call gets a reply or an error', findStuckCalls),
  endRule('process/answers', 'when all faults are over, each HTTP request gets a complete response', findUnanswered),
  endRule('process/no-leak', 'files, sockets, timers and write queues do not pile up', findLeaks),
  endRule('process/retries-subside', 'when all faults are over, calls return to their usual rate', findLastingRetries),
  recoveryRule(),
];

/** A node that is down has no process to suspect, so this rule also looks at nodes. */
function recoveryRule(): Property {
  const rule = 'process/recovers';
  const ofProcesses = endRule(rule, 'when all faults are over, each route works again', findLastingErrors);
  return {
    ...ofProcesses,
    patienceMicros: TIME_TO_RECOVER,
    check(groups: Groups, context, run) {
      const { view } = context;
      const listens = (id: number): boolean => livesOf(view, id).some(({ tcp }) => tcp.listeningPorts.length > 0);
      const servers = Object.keys(run.usualRoutes ?? {}).filter((group) => run.isOn(rule, group));
      const dead = servers.flatMap((group) => groups[group] ?? []).find(({ id }) => !listens(id));
      if (dead === undefined) return ofProcesses.check(groups, context, run);
      const state = view.isUp(dead.id) ? 'runs, but listens on no port' : 'is down';
      const seen = `${view.nameOf(dead.id)} ${state}. It serves requests without faults. Retry a failed start, or exit with an error`;
      return { seen, nodes: [dead.id] };
    },
  };
}

function livesOf(view: WorldView, id: number): readonly Life[] {
  return view.isUp(id) ? (findMachine(view.stateOf(id))?.lives ?? []) : [];
}

function endRule(rule: Rule, expected: string, find: FindSuspicions): Property {
  return {
    name: rule,
    expected,
    isChecked: 'eventually',
    patienceMicros: PATIENCE,
    check(groups: Groups, { view }, { faultsEndMicros, durationMicros, isOn, usualCalls, usualRoutes }) {
      for (const [group, members] of Object.entries(groups)) {
        const nodes = isOn(rule, group) ? [members].flat() : [];
        const guests = nodes.flatMap(({ id }) => livesOf(view, id).map(({ guest }) => guest));
        for (const guest of guests) {
          const { nodeId, hostName, options } = guest;
          if (options.isOn?.(rule) === false) continue;
          const aheadMicros = view.monotonicClockOf(nodeId) - view.nowMicros;
          const isHalfOpen = ({ isAtRest, endpoints: { peer, id, side } }: TcpConnection): boolean =>
            isAtRest && !livesOf(view, peer).some(({ tcp }) => tcp.hasOtherEnd(nodeId, id, side));
          const suspicions = find(guest, {
            faultsEndMicros: faultsEndMicros + aheadMicros,
            group: guests,
            usualCalls: usualCalls?.[group],
            usualRoutes: usualRoutes?.[group] ?? [],
            isHalfOpen,
          });
          // Otherwise, new requests would keep the run going.
          const found = suspicions.find(({ sinceMicros }) => sinceMicros <= durationMicros + aheadMicros);
          if (found !== undefined) return { seen: `${hostName} ${found.seen}`, nodes: [nodeId] };
        }
      }
      return undefined;
    },
  };
}
