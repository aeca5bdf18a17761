/** Takes the place of a run that differs from its failure file. */
import { formatMicros, type Failure } from '@barksim/sim-core';
import type { JSX } from 'preact';
import type { DifferentRun } from '../simulator/simulator.ts';

export function SavedStory({ failure, run }: { failure: Failure; run: DifferentRun }): JSX.Element {
  const { story, fingerprint } = failure;
  return (
    <main class="plain">
      <p role="alert">
        <b>This page can't show the run.</b> Running it again gave the fingerprint {run.fingerprint}, and the failure
        file has {fingerprint}. Either the code has changed since, or it behaves differently here.{' '}
        {story === undefined ? 'The file has no story.' : 'This is the story that was saved with the failure:'}
      </p>
      <ol>
        {story?.lines.map(({ eventIndex, atMicros, text }) => (
          <li>
            <b>#{eventIndex}</b> <time>{formatMicros(atMicros)}</time> {text}
          </li>
        ))}
      </ol>
    </main>
  );
}
