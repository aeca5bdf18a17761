/** Detects the Raft state changes at which a fault is most likely to expose a bug. */
import { watchChanges, type Moments, type MomentWatcher } from '@barksim/sim-core';
import type { TriggerOptions } from '../random-faults/draw-triggers.ts';
import { lastIndexOf } from './narration/words.ts';
import type { RaftView } from './views.ts';

/** Factories for the functions that detect each kind of state change on one node, such as winning an election. */
const WATCHERS: Readonly<Record<string, () => (view: RaftView) => unknown>> = {
  'raft/candidate': () => whenInTerm(({ role }) => role === 'candidate'),
  'raft/voted': () => whenInTerm(({ role, votedFor }) => role === 'follower' && (votedFor ?? -1) !== -1),
  'raft/elected': () => whenInTerm(isLeader),
  'raft/first-commit'() {
    const commits = whenGrows(commitIndexOf, isLeader);
    let lastTerm = -1;
    return (view) => {
      if (commits(view) === false || view.term === lastTerm) return false;
      lastTerm = view.term;
      return true;
    };
  },
  'raft/commit': () => whenGrows(commitIndexOf, isLeader),
  'raft/leader-append': () => whenGrows(lastIndexOf, isLeader),
  'raft/follower-append': () => whenGrows(lastIndexOf, (view) => !isLeader(view)),
  'raft/truncated': () => whenGrows((view) => -lastIndexOf(view)),
  'raft/snapshot': () => whenGrows(({ snapshotIndex = 0 }) => snapshotIndex),
  'raft/members': () =>
    watchChanges(
      ({ members }: RaftView) => members,
      (before, after) => before !== after && describeVoters(before) !== describeVoters(after),
    ),
};

/**
 * The Raft state changes that can trigger a fault, such as winning an election. Pass these to `drawTriggers`.
 *
 * @example
 * import { MILLISECOND } from 'barksim';
 * import { drawTriggers, type RandomStreams } from 'barksim/protocols';
 * import { raftMoments } from 'barksim/raft';
 *
 * const draw = (streams: RandomStreams) =>
 *   drawTriggers(streams.stream('triggers'), { nodes: [0, 1, 2], ...raftMoments, timeoutMicros: 300 * MILLISECOND });
 */
export const raftMoments: Pick<TriggerOptions, 'moments' | 'progress'> = {
  moments: [
    { when: 'raft/candidate', does: 'asks', weight: 3 },
    { when: 'raft/voted', does: 'promises', weight: 3 },
    { when: 'raft/elected', does: 'decides', weight: 3 },
    { when: 'raft/first-commit', does: 'decides', weight: 3 },
    { when: 'raft/members', does: 'decides', weight: 3 },
    { when: 'raft/truncated' },
    { when: 'raft/leader-append', does: 'decides', isFrequent: true },
    { when: 'raft/follower-append', does: 'promises', isFrequent: true },
    { when: 'raft/snapshot', does: 'promises', isFrequent: true },
  ],
  progress: ['raft/commit'],
};

/** Returns detectors for the Raft state changes that can trigger faults. `view` extracts a node's Raft state. */
export function raftMomentsOf(view: (state: unknown) => RaftView | undefined): Moments {
  const ofStates = (watcher: (view: RaftView) => unknown): MomentWatcher => {
    return (state) => {
      const shown = state === undefined ? undefined : view(state);
      return shown !== undefined && watcher(shown);
    };
  };
  return Object.fromEntries(Object.entries(WATCHERS).map(([name, create]) => [name, () => ofStates(create())]));
}

/** Fires when the condition becomes true, or is still true in a new term. */
function whenInTerm(holds: (view: RaftView) => boolean): MomentWatcher {
  return watchChanges(
    (view: RaftView) => (holds(view) ? view.term : undefined),
    (before, after) => after !== undefined && after !== before,
  );
}

function whenGrows(read: (view: RaftView) => number, applies?: (view: RaftView) => boolean): MomentWatcher {
  const grows = watchChanges(read, (before, after) => after > before);
  return (view) => grows(view) === true && (applies?.(view) ?? true);
}

export function isLeader({ role }: RaftView): boolean {
  return role === 'leader';
}

function commitIndexOf({ commitIndex = 0 }: RaftView): number {
  return commitIndex;
}

function describeVoters(members: RaftView['members']): string {
  return `${members?.voters.join()} ${members?.outgoing?.join()}`;
}
