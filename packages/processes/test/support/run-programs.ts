import fs from 'node:fs';
import path from 'node:path';
import {
  callFromEventLoop,
  QUIET_LINK,
  runSeed,
  SECOND,
  type Fault,
  type Intervention,
  type Micros,
  type RunOptions,
  type RunReport,
  type Scenario,
} from '@barksim/sim-core';
import { temporaryFolder } from '../../../../testing/test-kit.ts';
import { testProcess, type TestProcess, type TestProcessOptions } from './test-process.ts';

export interface ProgramRun {
  readonly report: RunReport;
  /** Each node's output, without source locations. */
  readonly output: Readonly<Record<string, readonly string[]>>;
  /** The output including source locations. */
  readonly rawOutput: readonly string[];
}

interface Options extends TestProcessOptions, RunOptions {
  readonly faults?: readonly Fault[];
  readonly interventions?: readonly Intervention[];
  /** Default: `1`. */
  readonly seed?: string;
  /** Default: ten virtual seconds. */
  readonly durationMicros?: Micros;
  /** Additional node groups, keyed by name. */
  readonly groups?: Readonly<Record<string, readonly number[]>>;
  /** Additional files for the programs to import, keyed by name. */
  readonly files?: Readonly<Record<string, string | Uint8Array>>;
}

/** Maps each node name to a TypeScript ES module's source, or to a ready-made process. */
type Programs = Readonly<Record<string, string | TestProcess>>;

/** Returns a process that runs the given source. */
export function processOf(
  name: string,
  text: string,
  options: TestProcessOptions = {},
  folder = temporaryFolder('programs-'),
): TestProcess {
  const file = path.join(folder, `${name}.ts`);
  fs.writeFileSync(file, text);
  return testProcess(file, options);
}

/** Writes files into a new folder and returns its path. */
export function writeFiles(files: Readonly<Record<string, string | Uint8Array>>): string {
  const folder = temporaryFolder('programs-');
  for (const [name, text] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
    fs.writeFileSync(path.join(folder, name), text);
  }
  return folder;
}

export function scenarioOf(programs: Programs, options: Options = {}): Scenario {
  const {
    faults = [],
    interventions,
    files = {},
    groups: otherGroups,
    durationMicros = 10 * SECOND,
    seed: _seed,
    strict: _strict,
    handlers: _handlers,
    ...ofProcess
  } = options;
  const folder = writeFiles(files);
  const names = Object.keys(programs);
  const groups = { ...Object.fromEntries(names.map((name, id) => [name, [id]])), ...otherGroups };
  const nodes = Object.entries(programs).map(([name, program]) => {
    const process = typeof program === 'string' ? processOf(name, program, ofProcess, folder) : program;
    return {
      name,
      program: process.createProgram(name, { names, groups }),
      options: null,
    };
  });
  return {
    name: 'test/programs',
    summary: '',
    description: '',
    durationMicros,
    bugs: [],
    expectedCoverage: [],
    draw: () => ({ settings: null, faults, ...(interventions && { interventions }) }),
    build: () => ({
      nodes,
      network: { defaults: QUIET_LINK },
      disk: { syncMinMicros: 1_000, syncMaxMicros: 1_000, restartMicros: SECOND },
    }),
  };
}

/** Runs each program on its own node. */
export async function runPrograms(programs: Programs, options: Options = {}): Promise<ProgramRun> {
  const { seed = '1', strict = false, handlers = 'direct' } = options;
  const rawOutput: string[] = [];
  const output: Record<string, string[]> = Object.fromEntries(Object.keys(programs).map((name) => [name, []]));
  const report = await callFromEventLoop(() =>
    runSeed(scenarioOf(programs, options), seed, {
      strict,
      handlers,
      trace({ kind, type, node, data }) {
        if (kind !== 'note' || type === 'detail') return;
        rawOutput.push(data as string);
        output[node!]!.push((data as string).replace(/ \([^ ]+:\d+\)$/, ''));
      },
    }),
  );
  return { report, output, rawOutput };
}
