/**
 * Draws faults on the file operations that `CallTargeter` can't reach: those of a node's first boot, and those that the
 * profiling run didn't make at all.
 */
import {
  stopsCaller,
  type CallAction,
  type CallFault,
  type FaultWindow,
  type Micros,
  type RandomStream,
} from '@barksim/sim-core';
import { CallChoices, FILE_ACTIONS, type TargetingOptions } from './call-choices.ts';
import type { ProfiledCall } from './profile.ts';

/** A first boot's calls are equally likely targets, except that no kind of call gets more than this many shares. */
const MAX_BOOT_SHARES = 8;
/** Guesses at how many kinds of file operations a run makes that the profiling run didn't. */
const UNPROFILED_KIND_COUNTS = [1, 4, 8];

/** A kind of call, and something that may go wrong with it. */
interface Pair {
  readonly call: ProfiledCall;
  readonly action: CallAction;
}

/** Returns a fault on a file operation of the first boot, or an empty list if there is none to disrupt. */
export function drawAtBoot(random: RandomStream, options: TargetingOptions, until: Micros): CallFault[] {
  const choices = new CallChoices(options);
  const { profile, stops } = options;
  const countAtBoot = (call: ProfiledCall): number =>
    Math.ceil(
      call.times.filter((time) => time <= (profile.bootEndMicros ?? 0)).length / choices.callersOf(call).length,
    );
  const calls = profile.calls
    .filter((call) => call.medium === 'file' && choices.callersOf(call).length > 0)
    .flatMap((call) => Array<ProfiledCall>(Math.min(countAtBoot(call), MAX_BOOT_SHARES)).fill(call));
  // A disk error needs a restart, or else the program might only stop on it in the middle of the test's setup.
  const actions = FILE_ACTIONS.filter((action) => stopsCaller(action) || stops.includes('kill'));
  return drawOnFile(random, choices, pairsOf(choices, calls, actions), (call, action) => ({
    call: call.kind,
    occurrence: random.int(1, countAtBoot(call)),
    ...(!stopsCaller(action) && { restartAfterMicros: until }),
    fromBoot: true,
    at: 0,
    until,
  }));
}

/** Returns a fault on a file operation that the profiling run didn't make, in case this run makes one. */
export function drawUnprofiled(random: RandomStream, options: TargetingOptions): CallFault[] {
  const { groups, nodeKinds, ownServers, profile, endMicros, stopsKnownNodes } = options;
  const calls = Object.entries(groups).flatMap(([group, [node]]): ProfiledCall[] => {
    if (node === undefined || !ownServers.includes(node)) return [];
    const anyWrite = { kind: 'write *', medium: 'file', group, onlyReads: false, times: [], timeouts: [] } as const;
    if (nodeKinds?.[node]!.reportsCalls === true) return [anyWrite];
    // A state machine that never uses its disk has nothing to recover.
    return profile.diskUsers.includes(group) ? [{ ...anyWrite, isAtomic: true }] : [];
  });
  // A limit on impaired nodes counts the fault for as long as it waits, so leave most of the run to other faults.
  const lengthMicros = stopsKnownNodes ? Math.ceil(endMicros / 4) : endMicros;
  const at = random.int(0, endMicros - lengthMicros);
  const choices = new CallChoices(options);
  return drawOnFile(random, choices, pairsOf(choices, calls, FILE_ACTIONS), ({ group }) => ({
    knownFileCalls: profile.calls.flatMap((call) => (call.group === group && call.medium === 'file' ? call.kind : [])),
    occurrence: random.int(1, random.pick(UNPROFILED_KIND_COUNTS)),
    at,
    until: at + lengthMicros,
  }));
}

function pairsOf(choices: CallChoices, calls: readonly ProfiledCall[], actions: readonly CallAction[]): Pair[] {
  return calls.flatMap((call) =>
    actions.filter((action) => choices.isPossible(call, action)).map((action) => ({ call, action })),
  );
}

/** Picks one of the pairs and one of its callers. `select` says which calls the fault counts. */
function drawOnFile(
  random: RandomStream,
  choices: CallChoices,
  pairs: readonly Pair[],
  select: (call: ProfiledCall, action: CallAction) => Partial<CallFault> & FaultWindow,
): CallFault[] {
  if (pairs.length === 0) return [];
  const { call, action } = random.pick(pairs);
  const nodes = [random.pick(choices.callersOf(call))];
  const duration = choices.drawDuration(random, call, action);
  const fault: CallFault = { kind: 'call-fault', nodes, action, ...duration, ...select(call, action) };
  // These operations get few tries, so favor the power losses that do the most damage.
  return [action === 'crash' && random.chance(500_000) ? choices.withPartialLoss(random, fault) : fault];
}
