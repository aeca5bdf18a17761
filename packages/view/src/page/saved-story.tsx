/** Takes the place of a run that differs from the saved one. */
import { formatMicros } from '@barksim/sim-core';
import type { JSX } from 'preact';
import type { DifferentRun, SavedRun } from '../simulator/simulator.ts';

export function SavedStory({ saved, run }: { saved: SavedRun; run: DifferentRun }): JSX.Element {
  const { story, fingerprint } = saved;
  return (
    <main class="plain">
      <p role="alert">
        <b>This page can't show the run.</b> Running it again gave the fingerprint <code>{run.fingerprint}</code>, but
        the saved run has <code>{fingerprint}</code>. Either the code has changed since, or it behaves differently here.{' '}
        {saved.options.strict && 'A page is not strict, so it also lacks what only --strict finds. '}
        {story === undefined ? 'No story was saved with it.' : 'This is the story that was saved with it:'}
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
