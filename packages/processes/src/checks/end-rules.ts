/** The built-in rules that judge processes at the end of a run. While one has a suspicion, the run goes on. */
import type { NodeView, Property } from '@barksim/authoring';
import type { Rule } from '@barksim/sim-core';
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
  {
    ...endRule('process/recovers', 'when all faults are over, each route works again', findLastingErrors),
    patienceMicros: TIME_TO_RECOVER,
  },
];

function endRule(rule: Rule, expected: string, find: FindSuspicions): Property {
  return {
    name: rule,
    expected,
    isChecked: 'eventually',
    patienceMicros: PATIENCE,
    check(groups: Groups, { view }, { faultsEndMicros, durationMicros, isOn, usualCalls, usualRoutes }) {
      const livesOf = (id: number) => (view.isUp(id) ? (findMachine(view.stateOf(id))?.lives ?? []) : []);
      for (const [group, members] of Object.entries(groups)) {
        const nodes = isOn(rule, group) ? [members].flat() : [];
        const guests = nodes.flatMap(({ id }) => livesOf(id).map(({ guest }) => guest));
        for (const guest of guests) {
          const { nodeId, hostName, options } = guest;
          if (options.isOn?.(rule) === false) continue;
          const aheadMicros = view.monotonicClockOf(nodeId) - view.nowMicros;
          const isHalfOpen = ({ isAtRest, endpoints: { peer, id, side } }: TcpConnection): boolean =>
            isAtRest && !livesOf(peer).some(({ tcp }) => tcp.hasOtherEnd(nodeId, id, side));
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
