/** Replays a scenario's saved failures before a campaign. */
import path from 'node:path';
import { printable } from '@barksim/debugger';
import { findSavedFailures, findUnshrunkFailures, groupSavedFailures } from '@barksim/fuzzer';
import { counted, DivergenceError } from '@barksim/sim-core';
import { runLimited } from '../../cli/limited-run.ts';
import type { OpenScenario } from '../../cli/named-scenario.ts';
import type { SavedFailure } from '../../output/campaign-report.ts';
import { replayLine, shrinkLine } from '../../output/command-lines.ts';
import { saveFailure } from '../../output/out-directory.ts';
import { withRunProgress } from '../../output/progress.ts';
import { printError, printProblem } from '../../output/terminal.ts';
import { isUnknownScenario, type Catalog } from '../../project/catalog.ts';
import { replaySavedFile } from '../../runs/replay-saved-file.ts';

/** Replays the saved failures, and warns about the files that it skips. */
export async function checkSavedFailures(
  catalog: Catalog,
  opened: OpenScenario,
  limitMillis: number | undefined,
): Promise<SavedFailure[]> {
  warnOfUnshrunk(opened);
  await warnOfUnknownScenarios(catalog, opened);
  return withRunProgress(opened.terminal, 'replaying saved failures', () => replaySaved(opened, limitMillis));
}

/**
 * Warns about saved failures that aren't replayed because they were never shrunk. Uses standard error so that the
 * warning shows up with every reporter.
 */
function warnOfUnshrunk({ terminal, scenario, failures }: OpenScenario): void {
  const files = findUnshrunkFailures(failures, scenario.name);
  if (files[0] === undefined) return;
  const skipped = `skipped ${counted(files.length, 'saved failure')} in ${failures}`;
  const reason = 'only shrunk ones are replayed';
  const remedy = "Delete what you don't need. To keep a file as a test, shrink it while it still fails";
  printProblem(terminal, `${skipped}, because ${reason}. ${remedy}: ${shrinkLine(terminal, files[0])}`);
}

/** Warns about saved failures whose scenario is unknown. It's only a warning, since a test file may define it. */
async function warnOfUnknownScenarios(catalog: Catalog, { terminal, scenario, failures }: OpenScenario): Promise<void> {
  const skipped: string[] = [];
  for (const [name, files] of groupSavedFailures(failures))
    if (name !== scenario.name && (await isUnknownScenario(catalog, name))) skipped.push(...files);
  if (skipped.length === 0) return;
  const problem = `skipped ${counted(skipped.length, 'saved failure')} whose scenario isn't in \`barksim list\``;
  const remedy =
    "If a scenario's file is elsewhere, add it to `scenarios` in barksim.config.ts. " +
    'If you renamed or removed a scenario, update "scenario" in its failure files or delete them';
  printError(terminal, printable(`barksim: ${problem}: ${skipped.join(', ')}. ${remedy}`));
}

async function replaySaved(
  { terminal, scenario, catalogUrl, failures }: OpenScenario,
  limitMillis: number | undefined,
): Promise<SavedFailure[]> {
  const limits = { catalogUrl, limitMillis };
  const saved: SavedFailure[] = [];
  for (const file of findSavedFailures(failures, scenario.name)) {
    const { replay, similar, isOutdated, warning } = await replaySavedFile(scenario, file, (run, work) =>
      runLimited({ ...run, ...limits }, work),
    );
    if (replay.divergence !== undefined)
      throw new DivergenceError(`two replays of ${file} differ. To see how: ${replayLine(terminal, file)}`);
    if (warning !== undefined) printError(terminal, printable(`barksim: ${warning}`));
    const similarFile = similar && saveFailure(terminal, path.dirname(file), similar.failure);
    const failure = similar?.failure ?? replay.failure;
    saved.push({ savedFile: file, file: similarFile ?? file, failure, isSimilar: similar !== undefined, isOutdated });
  }
  return saved;
}
