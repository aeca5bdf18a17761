/** The node program for a service: a simulated process with the built-in checks and tracing attached. */
import {
  createProcessProgram,
  findMachine,
  NODE_PROCESS,
  type Guest,
  type GuestListener,
  type GuestOptions,
  type ProcessState,
} from '@barksim/processes';
import type { NodeKind } from '@barksim/sim-core';
import type { DescribedProgram } from '../profile/profile-cache.ts';
import { listHoldings } from '../watch/activity/holdings.ts';
import type { ServiceStatus } from '../watch/service-status.ts';
import { watchedOf, type RuleOptions } from '../watch/watched-process.ts';
import { listenTo } from './listener.ts';

/** The options for one program in a scenario. */
export interface ServiceOptions {
  readonly guest: GuestOptions;
  readonly rules: RuleOptions;
  /** Other programs on the same machine. */
  readonly sidecars: readonly ServiceOptions[];
  /** If this process represents a real server, such as PostgreSQL, returns its configuration for use in cache keys. */
  readonly describeDevice?: () => unknown;
  /** Returns extra event handlers for the process, in addition to those used for built-in checks and tracing. */
  readonly listen?: (
    guest: Guest,
  ) => Pick<GuestListener, 'onLoaded' | 'onAttemptFailed' | 'onFetchSent' | 'onFetchError'>;
}

const inspector = NODE_PROCESS.inspector!;

export const SERVICE: NodeKind<ProcessState> = {
  ...NODE_PROCESS,
  reportsCalls: true,
  inspector: {
    ...inspector,
    holdingsOf(state, nowMicros, stateOf) {
      const machine = findMachine(state);
      if (machine === undefined) return [];
      if (watchedOf(machine.main).options.isReadyMade === true) return undefined;
      return listHoldings(machine, nowMicros, (node) => findMachine(stateOf(node) as ProcessState));
    },
    longestTimerOf: (state) =>
      Math.max(
        0,
        ...(findMachine(state)?.guests ?? []).flatMap((guest) => [
          watchedOf(guest).longestTimerMicros,
          guest.tcp.longestProbingMicros,
        ]),
      ),
    statusOf: (state): ServiceStatus => {
      const brokenRoutes = findMachine(state)!.guests.flatMap((guest) =>
        watchedOf(guest).requests.brokenRoutes.map(([route, errors]) => [guest.mask(route), errors] as const),
      );
      return { ...inspector.statusOf!(state), brokenRoutes: Object.fromEntries(brokenRoutes) };
    },
  },
};

export function createServiceProgram(
  group: string,
  options: ServiceOptions,
): ReturnType<typeof createProcessProgram> & DescribedProgram {
  return {
    ...createProcessProgram(group, withListener(options)),
    nodeKind: SERVICE,
    describeForCache: () => [
      options,
      options.describeDevice?.(),
      [options, ...options.sidecars].map(({ guest }) => guest.build?.prepare()),
    ],
  };
}

function withListener({ guest: options, rules, sidecars, listen }: ServiceOptions): GuestOptions {
  return {
    ...options,
    createListener: (guest) => Object.assign(listenTo(guest, rules), listen?.(guest)),
    watchesTopLevelCalls: rules.isOn('process/finishes'),
    sidecars: sidecars.map(withListener),
  };
}
