/** Adds what the servers apply to the Raft kit's reports. */
import type { RaftKitOptions } from '@barksim/authoring/raft';
import type { WasmState } from '@barksim/processes/wasm';
import type { NarratedEvent, Sentence } from '@barksim/sim-core';
import { MISTAKES, type Exposed } from './lab-checks.ts';

type State = WasmState<Exposed>;

export function labStory(hasView: boolean): Pick<RaftKitOptions<State>, 'describe' | 'story'> {
  return {
    describe: ({ exposed: { applied = [] } }) => (applied.length === 0 ? '' : `applied up to index ${applied.length}`),
    story: {
      event: describeApplies,
      // GetState() doesn't tell candidates from followers.
      role: (role) => (hasView || role === 'leader' ? role : 'non-leader'),
    },
  };
}

function describeApplies({ node, hasBooted, before, after }: NarratedEvent<State>): Sentence[] {
  const earlier: Exposed = hasBooted ? {} : (before?.exposed ?? {});
  const { applied = [], snapshotIndex = 0, mistakes } = after.exposed;
  const kinds = MISTAKES.filter((kind) => mistakes?.[kind] !== earlier.mistakes?.[kind]);
  const hasLoaded = snapshotIndex !== (earlier.snapshotIndex ?? 0);
  const known = hasLoaded ? snapshotIndex : (earlier.applied?.length ?? 0);
  const commands = applied.slice(known).map((command, at) => `"${command}" at index ${known + at + 1}`);
  return [
    ...(hasLoaded ? [`${node} loads a snapshot up to index ${snapshotIndex}`] : []),
    ...(commands.length > 0 ? [`${node} applies ${commands.join(', ')}`] : []),
    ...kinds.map((kind) => `on ${node}, ${mistakes![kind]}`),
  ].map((text) => ({ text, importance: 1 }));
}
