/** The HTML page of a failure. */
import { nameRun, withStory } from '@barksim/debugger';
import { adaptFailure, readFailureFile, withUsableTapes } from '@barksim/fuzzer';
import { callFromEventLoop, withoutTapes } from '@barksim/sim-core';
import { recordFailure, RECORDING_STEPS, renderPage, type FailureRun } from '@barksim/view';
import type { FoundScenario } from '../catalog.ts';
import { findSimulator } from '../page/find-simulator.ts';
import { readPagePart } from '../page/page-parts.ts';
import { replayLine } from './command-lines.ts';
import { createPageProgress, withProgress } from './progress.ts';
import type { Terminal } from './terminal.ts';

/** Returns the path of the page beside a failure file. */
export function pageFileOf(file: string): string {
  return file.replace(/(\.small)?(\.json)?$/, '.html');
}

/** `files` has the failure files that the page shows, with the shrunk one first. */
export async function renderFailurePage(
  terminal: Terminal,
  { scenario, catalogUrl }: Pick<FoundScenario, 'scenario' | 'catalogUrl'>,
  files: readonly [string, ...string[]],
): Promise<string> {
  const adapted = files.map((file) => adaptFailure(scenario, readFailureFile(file)));
  const runs: FailureRun[] = [];
  let simulator: string | undefined;
  await withProgress(createPageProgress(terminal, files.length * (1 + RECORDING_STEPS.length)), async (onProgress) => {
    for (const [position, saved] of adapted.entries()) {
      const title = saved.foundIn === undefined ? 'Run as found' : 'Smallest run';
      const onStep = (step: string): void => onProgress({ run: title, step });
      onStep('loading');
      const failure = await callFromEventLoop(() => withUsableTapes(scenario, saved));
      if (position === 0) simulator = await findSimulator({ scenario, catalogUrl }, failure);
      const needsStory = position === 0 && failure.story === undefined;
      const told = needsStory ? await callFromEventLoop(() => withStory(scenario, failure)) : failure;
      const recorded =
        simulator === undefined ? await callFromEventLoop(() => recordFailure(scenario, failure, onStep)) : undefined;
      runs.push({
        title,
        name: nameRun(failure),
        // The page shows all events. It has no use for tapes, which are not masked.
        failure: { ...told, plan: withoutTapes(told.plan), lastEvents: [] },
        command: replayLine(terminal, files[position]!),
        ...(recorded && ('run' in recorded ? { recording: recorded } : { different: recorded })),
      });
    }
  });
  const parts = {
    styles: readPagePart('page.css'),
    program: readPagePart('program.js'),
    simulator,
    notices: readPagePart('program-notices.txt') + readPagePart('built-in-simulator-notices.txt'),
  };
  return renderPage({ runs }, parts);
}
