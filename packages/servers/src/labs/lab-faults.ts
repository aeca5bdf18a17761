/** The faults for a lab's Raft. Half of the runs get the Raft kit's usual mix, and the others chase the leader. */
import { MILLISECOND, SECOND, type Micros } from '@barksim/authoring';
import { simplifySettings, targetsOf, type FaultOptions, type Trigger } from '@barksim/authoring/protocols';
import type { Fault, FaultKind, NodeId, RandomStream, WorldView } from '@barksim/sim-core';
import type { Exposed } from './lab-checks.ts';

/** Drawn for each run. `packages/servers/labs/service/main.go` explains all but the number of servers. */
export interface Settings {
  readonly count: number;
  readonly callTimeoutMillis: number;
  readonly pauseMillis: number;
  readonly snapshotInterval: number;
  readonly slackMillis: number;
}

interface LabFaultOptions {
  readonly until: Micros;
  readonly hasCrashes: boolean;
  readonly hasFixedCount: boolean;
}

/** The lab's network never duplicates a message, and its clocks and disks are perfect. */
const NETWORK_FAULTS: readonly FaultKind[] = [
  'partition',
  'one-way-partition',
  'loss',
  'slow-link',
  'reorder',
  'late-delivery',
  'pause',
];

const CHASE_PPM = 500_000;
/** The longest that a call waits in the lab. */
const LONGEST_CALL_MILLIS = 7_000;

export function labFaults({ until, hasCrashes, hasFixedCount }: LabFaultOptions): FaultOptions<'n', any, Settings> {
  return {
    kinds: hasCrashes ? ['crash', ...NETWORK_FAULTS] : NETWORK_FAULTS,
    until,
    budget: { limits: [], allows: keepsDeadlocks },
    draw(streams, settings) {
      const random = streams.stream('faults/chase');
      if (!random.chance(CHASE_PPM)) return [];
      const nodes = Array.from({ length: settings.count }, (_, id) => id);
      const delays = drawDelays(random, nodes, until);
      return {
        settings: delays.length === 0 ? settings : { ...settings, callTimeoutMillis: LONGEST_CALL_MILLIS },
        faults: delays,
        triggers: drawChase(random, nodes, { hasCrashes, hasCommands: settings.pauseMillis > 0 }),
        isAlone: true,
      };
    },
    simplifications: simplifySettings<Settings>([
      (settings) => (hasFixedCount ? undefined : { ...settings, count: 3 }),
      (settings) => ({ ...settings, snapshotInterval: 0 }),
    ]),
  };
}

/** A restart would hide a deadlock, so a server no longer crashes once we've noticed that its lock is stuck. */
function keepsDeadlocks(view: WorldView, fault: Fault): boolean {
  const isBlocked = (node: NodeId): boolean => {
    const { blockedAt }: Exposed = view.stateOf(node)?.exposed ?? {};
    return view.isUp(node) && Array.isArray(blockedAt);
  };
  return fault.kind !== 'crash' || !(targetsOf(fault) as readonly NodeId[]).some(isBlocked);
}

/**
 * Cuts off one leader after another, either when it's elected or when it has just committed. Each partition ends the
 * one before, so a bare majority keeps working and the logs diverge quickly. Some runs also restart servers at the same
 * moment, before the leader can remind them of their votes or entries.
 */
function drawChase(
  random: RandomStream,
  nodes: readonly NodeId[],
  { hasCrashes, hasCommands }: { readonly hasCrashes: boolean; readonly hasCommands: boolean },
): Trigger[] {
  const hold = random.chance(500_000);
  const restartPpm = hasCrashes ? random.pick([0, 0, 300_000, 700_000]) : 0;
  // Without commands, a leader that we spared would lead until the end.
  const moments = [
    { when: 'raft/elected', ppm: hasCommands ? random.pick([100_000, 300_000, 600_000, 900_000]) : 1_000_000 },
    { when: 'grows:exposed.appliedAsLeader', ppm: random.pick([300_000, 600_000, 1_000_000]) },
  ];
  return moments.flatMap(({ when, ppm }) => {
    const common = { when, nodes, isOptional: true };
    const minority = nodes.length > 3 && random.chance(700_000) ? ['it', 'peer'] : ['it'];
    const cutOff = { kind: 'partition', groups: [minority, ['others']], ...(hold && { hold }) } as const;
    // The leader keeps sending this follower what it already has.
    const unheard = { kind: 'one-way-partition', from: ['peer'], to: ['it', 'others'] } as const;
    const restart = { kind: 'crash', nodes: random.pick([['it', 'others'], ['others'], ['peer']]) } as const;
    return [
      ...(random.chance(200_000) ? [{ ...common, ppm: 300_000, fault: unheard, endsOthers: true }] : []),
      { ...common, ppm, fault: cutOff, endsOthers: true },
      ...(restartPpm > 0 ? [{ ...common, ppm: restartPpm, fault: restart, lastsMicros: 1, isStacked: true }] : []),
    ];
  });
}

/** Delays some messages throughout the run, so that they arrive out of order or in a later term. */
function drawDelays(random: RandomStream, nodes: readonly NodeId[], until: Micros): Fault[] {
  const window = { at: 0, until };
  const reorder = { kind: 'reorder', ppm: random.pick([300_000, 600_000]), ...window } as const;
  const late = { kind: 'late-delivery', nodes, ppm: random.pick([100_000, 300_000]), ...window } as const;
  return random.pick<Fault[]>([
    [],
    [],
    [{ ...reorder, windowMicros: 300 * MILLISECOND }],
    [{ ...reorder, windowMicros: random.pick([30 * MILLISECOND, 2 * SECOND]) }],
    [{ ...late, changes: random.pick([1, 1, 2]) }],
  ]);
}
