/** `barksim list`: lists scenarios and known bugs, or all kinds of faults. */
import path from 'node:path';
import { wrapped } from '@barksim/debugger';
import { findLayout, loadScenarioFiles, type ScenarioFile } from '@barksim/project';
import type { FaultDefinition, FaultField, PlantedBug, Scenario } from '@barksim/sim-core';
import { defineCommand } from '../../cli/command.ts';
import { JSON_OPTION } from '../../cli/shared-options.ts';
import { EXIT } from '../../exit-status.ts';
import { span } from '../../output/numbers.ts';
import { print, printJson, type Terminal } from '../../output/terminal.ts';
import { ALL_FAULTS } from '../../project/fault-kinds.ts';
import { FAULT_UNITS, faultDefaultText, faultRangeText } from './fault-fields.ts';

/** Width of the bug ID column. */
const ID_WIDTH = 5;
/** The most bug IDs to list for one scenario. Beyond that, only the count is shown. */
const MAX_IDS = 8;

export const listCommand = defineCommand({
  options: {
    'built-in': { type: 'boolean', describe: 'List the built-in scenarios and their known bugs' },
    faults: { type: 'boolean', conflicts: 'built-in', describe: 'List the kinds of faults and their parameters' },
    json: JSON_OPTION,
  },
  examples: [],
  async execute(
    { project, terminal, loadBuiltIn },
    { 'built-in': isBuiltInOnly = false, faults = false, json = false },
  ) {
    if (faults) {
      if (json) printJson(terminal, { faults: ALL_FAULTS.map(faultAsJson) });
      else printFaults(terminal);
      return EXIT.pass;
    }
    const files = isBuiltInOnly ? [] : await loadScenarioFiles(await findLayout(project.directory));
    const { scenarios: builtIn } = await loadBuiltIn();
    if (json) printJson(terminal, asJson(files, builtIn));
    else if (isBuiltInOnly) printBuiltIn(terminal, builtIn);
    else printOverview(terminal, files, builtIn);
    return EXIT.pass;
  },
});

function asJson(files: readonly ScenarioFile[], builtIn: readonly Scenario[]): object {
  const describe = (scenario: Scenario, file: string | null): object => {
    const { name, summary, description, durationMicros, bugs, expectedCoverage } = scenario;
    return { name, file, summary, description, durationMicros, bugs, expectedCoverage };
  };
  return {
    scenarios: [
      ...files.flatMap(({ file, scenarios }) => scenarios.map((each) => describe(each, path.relative('', file)))),
      ...builtIn.map((scenario) => describe(scenario, null)),
    ],
  };
}

function printOverview(terminal: Terminal, files: readonly ScenarioFile[], builtIn: readonly Scenario[]): void {
  if (files.length === 0) print(terminal, 'This project has no scenarios. Run `barksim init` to create one.');
  for (const { file, scenarios } of files) {
    for (const scenario of scenarios)
      printScenario(terminal, scenario, path.relative('', file), scenario.bugs.map(({ id }) => id).join(', '));
  }
  const counts = [...byFamily(builtIn)].map(([family, { length }]) => `${family} (${length})`).join(', ');
  print(terminal, `\nBuilt-in scenarios: ${counts}\nTo see them, run \`barksim list --built-in\`.`);
}

function byFamily(scenarios: readonly Scenario[]): Map<string, Scenario[]> {
  return Map.groupBy(scenarios, ({ name }) => name.split('/')[0]!);
}

function printBuiltIn(terminal: Terminal, scenarios: readonly Scenario[]): void {
  for (const [family, members] of byFamily(scenarios)) {
    for (const scenario of members) {
      const ids = scenario.bugs.map((bug) => bug.id);
      const listed = ids.length > MAX_IDS ? `${ids.length} of the ${family} bugs below` : ids.join(', ');
      printScenario(terminal, scenario, span(scenario.durationMicros), listed);
    }
    print(terminal, '');
  }
  // Many scenarios share a bug, but some only give its summary.
  const all = scenarios.flatMap((scenario) => scenario.bugs);
  const bugs = all.filter((bug) => bug === all.find(({ id }) => id === bug.id));
  print(terminal, `${terminal.style.strong('Known bugs')} (turn one on with --bug)`);
  for (const bug of bugs) printBug(terminal, bug);
}

function printScenario(terminal: Terminal, { name, summary }: Scenario, detail: string, bugs: string): void {
  const { style, width } = terminal;
  print(terminal, `${style.strong(name)} ${style.faint(`(${detail})`)}`);
  if (summary !== '') print(terminal, wrapped(summary, width, '  '));
  if (bugs !== '') print(terminal, style.faint(wrapped(`known bugs: ${bugs}`, width, '  ', '    ')));
}

function printBug(terminal: Terminal, bug: PlantedBug): void {
  const { style, width } = terminal;
  const margin = ' '.repeat(2 + ID_WIDTH);
  print(terminal, wrapped(`${bug.id.padEnd(ID_WIDTH)}${bug.summary}`, width, '  ', margin));
  const details = [
    bug.replaces.length === 0 ? 'wraps a program' : `replaces ${bug.replaces.join(', ')}`,
    `violates ${bug.expectedProperties.join(' or ')}`,
    `needs ${bug.needs.length === 0 ? 'no fault' : bug.needs.join(', ')}`,
    `source: ${bug.source}`,
  ];
  print(terminal, style.faint(wrapped(details.join('; '), width, margin, margin)));
}

function faultAsJson({ kind, family, summary, source, isMomentary, fields }: FaultDefinition): object {
  return {
    name: kind,
    family,
    summary,
    source,
    lasts: isMomentary !== true,
    parameters: fields.map((field) => ({
      name: field.name,
      type: field.type,
      unit: FAULT_UNITS[field.type] ?? null,
      range: faultRangeText(field),
      choices: field.choices ?? null,
      required: field.default === undefined,
      default: field.default ?? null,
      description: describeField(field),
    })),
  };
}

function printFaults(terminal: Terminal): void {
  const { style } = terminal;
  for (const [family, definitions] of Map.groupBy(ALL_FAULTS, (definition) => definition.family)) {
    print(terminal, style.strong(family));
    for (const definition of definitions) printFault(terminal, definition);
    print(terminal, '');
  }
  print(
    terminal,
    style.faint(
      'Every fault starts at `at` and ends at `until`, in microseconds. Without `until`, it lasts until the run ends.',
    ),
  );
}

function printFault(terminal: Terminal, { kind, summary, source, isMomentary, fields }: FaultDefinition): void {
  const { style, width } = terminal;
  const title = `${style.strong(kind)}${isMomentary === true ? ' (has no duration)' : ''}`;
  print(terminal, wrapped(`${title}: ${summary}`, width, '  '));
  for (const field of fields) {
    const values = `(${faultRangeText(field)}; ${faultDefaultText(field)})`;
    print(terminal, wrapped(`${field.name}: ${describeField(field)} ${values}`, width, '      ', '        '));
  }
  print(terminal, style.faint(wrapped(`source: ${source}`, width, '      ', '        ')));
}

function describeField({ type, description, details }: FaultField): string {
  return `${type === 'flag' ? 'whether ' : ''}${description}${details === undefined ? '' : `; ${details}`}`;
}
