/** Reads a capture: the inputs that a real cluster logged for replay, as a folder with one file per node and boot. */
import fs from 'node:fs';
import path from 'node:path';
import { UsageError } from '@barksim/project';
import { mergeCaptures, CAPTURE_FORMAT, SeededStreams } from '@barksim/sim-core';
import type { MergedCapture, Micros, Plan, CapturedBoot, CaptureHeader } from '@barksim/sim-core';
import { findBug, findScenarioOfFile, type Catalog, type FoundScenario } from '../project/catalog.ts';

const FILE_NAME = /\.\d+\.jsonl$/;

interface CapturedRun extends FoundScenario {
  readonly seed: string;
  readonly options: { readonly plan: Plan; readonly untilMicros: Micros; readonly bug?: string };
  readonly omittedCount: number;
}

export function isCaptureFolder(name: string): boolean {
  return (
    fs.existsSync(name) && fs.statSync(name).isDirectory() && fs.readdirSync(name).some((file) => FILE_NAME.test(file))
  );
}

/**
 * Turns a real cluster's logged inputs into a run. Throws UsageError if they're incomplete or don't fit the scenario.
 */
export async function readCapture(catalog: Catalog, folder: string): Promise<CapturedRun> {
  const [header, { untilMicros, omittedCount, ...captured }] = readFolder(folder);
  const found = await findScenarioOfFile(catalog, header.scenario).catch((error: unknown) => {
    throw error instanceof UsageError ? new UsageError(`cannot run ${folder}: ${error.message}`) : error;
  });
  const { scenario } = found;
  const plan = {
    settings: header.settings ?? (scenario.drawSettings ?? scenario.draw)(new SeededStreams('0')).settings,
    ...captured,
  };
  const names = scenario
    .build(plan)
    .nodes.map(({ name }) => name)
    .join(', ');
  if (names !== header.nodes.join(', '))
    throw new UsageError(
      `${folder} has the nodes ${header.nodes.join(', ')}, but the scenario ${scenario.name} has ${names}`,
    );
  const bug = header.bug === undefined ? {} : { bug: findBug(scenario, header.bug) };
  return { ...found, seed: '0', options: { plan, untilMicros, ...bug }, omittedCount };
}

function readFolder(folder: string): [CaptureHeader, MergedCapture] {
  try {
    const files = fs.readdirSync(folder).filter((file) => FILE_NAME.test(file));
    const boots = files.flatMap((file) => readBoot(path.join(folder, file)));
    boots.sort((left, right) => left.header.boot - right.header.boot);
    if (boots.length === 0) throw new Error('it has no events');
    const { header } = boots[0]!;
    const byNode = header.nodes.map((node) => {
      const own = boots.filter((boot) => boot.header.node === node);
      const expected = Array.from({ length: own.at(-1)?.header.boot ?? 1 }, (_, boot) => `${node}.${boot + 1}.jsonl`);
      const missing = own.length === 0 ? expected[0] : expected.find((file) => !files.includes(file));
      if (missing !== undefined)
        throw new Error(`${missing} is missing or empty. Collect the files from every machine`);
      return own;
    });
    return [header, mergeCaptures(byNode)];
  } catch (error) {
    throw new UsageError(`cannot read the capture in ${folder}: ${(error as Error).message}`);
  }
}

/** Reads the inputs that a node logged during one boot. Returns an empty list if it died before its first event. */
function readBoot(file: string): CapturedBoot[] {
  // The last line is empty or incomplete.
  const [header, ...lines] = fs
    .readFileSync(file, 'utf8')
    .split('\n')
    .slice(0, -1)
    .map((line) => JSON.parse(line));
  if (lines.length === 0) return [];
  if (header.format !== CAPTURE_FORMAT) throw new Error(`${file} is not in the ${CAPTURE_FORMAT} format`);
  return [{ header, entries: lines.flat() }];
}
