/** Shows the saved story as a fallback when the run can't be reproduced. */
import { formatMicros } from '@barksim/sim-core';
import type { JSX } from 'preact';
import type { DifferentRun, SavedRun } from '../simulator/simulator.ts';

export function SavedStory({ saved, run }: { saved: SavedRun; run: DifferentRun }): JSX.Element {
  const { story, fingerprint } = saved;
  return (
    <main class="plain">
      <p role="alert">
        <b>This page can't show the run.</b> Replaying it produced the fingerprint <code>{run.fingerprint}</code>{' '}
        instead of <code>{fingerprint}</code>. Either the code has changed, or it behaves differently here.{' '}
        {saved.options.strict && "Pages don't run in strict mode, so they miss violations that only --strict finds. "}
        {story === undefined ? 'No story was saved with this run.' : 'Here is the story that was saved with the run:'}
      </p>
      <ol class="story">
        {story?.lines.map(({ eventIndex, atMicros, text }, position) => (
          <li key={position} class={eventIndex === story.focus?.eventIndex ? 'focus' : undefined}>
            <b>#{eventIndex}</b> <time>{formatMicros(atMicros)}</time> {text}
          </li>
        ))}
      </ol>
    </main>
  );
}
