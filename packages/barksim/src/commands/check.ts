/** `barksim check <file>`: checks a history recorded by barksim or another tool. */
import fs from 'node:fs';
import { performance } from 'node:perf_hooks';
import { text as textOf } from 'node:stream/consumers';
import { checkFile } from '@barksim/checkers';
import {
  chartHistory,
  CONSISTENCY_MODELS,
  HISTORY_FORMATS,
  HISTORY_MODELS,
  MalformedHistory,
  tryJson,
  type CheckFileOptions,
  type CheckReport,
  type ModelRow,
} from '@barksim/checkers/internal';
import { withPrintableTexts, wrapped } from '@barksim/debugger';
import { writeAtomically } from '@barksim/fuzzer';
import { UsageError } from '@barksim/project';
import { renderHistoryPage } from '@barksim/view';
import { defineCommand } from '../cli/command.ts';
import { JSON_OPTION } from '../cli/shared-options.ts';
import { EXIT } from '../exit-status.ts';
import { asInteger, asOutputFile } from '../input/option-values.ts';
import { accessOrRefuse, checkWritable, writeOrWarn } from '../output/out-directory.ts';
import { print, printError, printJson, type Terminal } from '../output/terminal.ts';

const STANDARD_INPUT = '-';
const MAX_STEPS = 1_000_000_000;
const MODEL_WIDTH = 30;
const HOLDS_WIDTH = 9;

const STATUSES = { ok: EXIT.pass, violation: EXIT.violation, unknown: EXIT.inconclusive } as const;

export const checkCommand = defineCommand({
  positionals: {
    file: {
      type: 'string',
      demandOption: true,
      describe: 'A history in JSON Lines, Jepsen, Knossos, Elle, Porcupine or dbcop format. Use - for standard input',
    },
  },
  options: {
    model: {
      type: 'string',
      describe: `A data type (${HISTORY_MODELS.join(', ')}) or an isolation level (${CONSISTENCY_MODELS.join(', ')})`,
      defaultDescription: 'inferred',
    },
    format: { choices: HISTORY_FORMATS, describe: 'Format of the file', defaultDescription: 'inferred' },
    initial: { coerce: parseInitial, describe: 'Initial value of a register as JSON, such as 0' },
    'max-steps': { coerce: asInteger(1, MAX_STEPS), describe: 'Give up after this many search steps' },
    table: { type: 'boolean', describe: 'Show which consistency models hold' },
    out: { coerce: asOutputFile('html'), describe: 'Write the history to this file as an HTML page' },
    json: JSON_OPTION,
  },
  examples: [
    ['$0 check history.edn', 'Check a file'],
    ['cat run.edn | $0 check -', 'Check standard input'],
    ['$0 check etcd.log --out etcd.html', 'Show the operations that violate the model'],
    ['$0 check txns.edn --model snapshot-isolation', 'Check an isolation level'],
  ],
  async execute({ terminal }, { file, model, format, initial, 'max-steps': maxSteps, table, out, json }) {
    const options: CheckFileOptions = {
      file,
      table: table === true,
      nowMillis: () => performance.now(),
      ...(model !== undefined && { model }),
      ...(format !== undefined && { format }),
      ...(initial !== undefined && { initial }),
      ...(maxSteps !== undefined && { maxSteps }),
    };
    if (out !== undefined) checkWritable('--out', out);
    const text = file === STANDARD_INPUT ? await textOf(terminal.input) : readText(file);
    const { report, html } = checkText(text, options, out !== undefined);
    if (json === true) printJson(terminal, report);
    else describe(terminal, withPrintableTexts(report));
    const status = STATUSES[report.verdict];
    const isPageMissing = out !== undefined && !writePage(terminal, out, html);
    return isPageMissing && status !== EXIT.violation ? EXIT.harness : status;
  },
});

/** Parses `--initial` as JSON, falling back to a plain string. */
function parseInitial(typed: string): unknown {
  return tryJson(typed) ?? (typed === 'null' ? null : typed);
}

function readText(file: string): string {
  return accessOrRefuse(`cannot read ${file}`, () => fs.readFileSync(file, 'utf8'));
}

/** Checks a history. `html` is empty unless `hasPage` is true. */
function checkText(text: string, options: CheckFileOptions, hasPage: boolean): { report: CheckReport; html: string } {
  try {
    const report = checkFile(text, options);
    return { report, html: hasPage ? renderHistoryPage(report, chartHistory(text, report, options)) : '' };
  } catch (error) {
    if (error instanceof MalformedHistory) throw new UsageError(`${options.file}: ${error.message}`);
    throw error;
  }
}

/** Writes the HTML chart to a file. If that fails, prints an error and returns false. */
function writePage(terminal: Terminal, page: string, html: string): boolean {
  const isWritten = writeOrWarn(terminal, `the page ${page}`, () => writeAtomically(page, html));
  if (isWritten) printError(terminal, `wrote ${page}`);
  return isWritten;
}

/** Prints which consistency models hold. Explanations are footnotes, because one often covers several models. */
function describeModels(terminal: Terminal, models: readonly ModelRow[]): void {
  const { style, width } = terminal;
  if (models.length > 0) print(terminal, '');
  const reasons: string[] = [];
  for (const { model, holds, explanation = '' } of models) {
    if (explanation !== '' && !reasons.includes(explanation)) reasons.push(explanation);
    const word = holds.padEnd(HOLDS_WIDTH);
    const place = explanation === '' ? '' : style.faint(`see ${reasons.indexOf(explanation) + 1}`);
    print(terminal, `  ${model.padEnd(MODEL_WIDTH)}${holds === 'no' ? style.bad(word) : word}${place}`);
  }
  if (reasons.length > 0) print(terminal, '');
  for (const [position, why] of reasons.entries()) print(terminal, wrapped(`${position + 1}. ${why}`, width, '  '));
}

function describe(terminal: Terminal, report: CheckReport): void {
  const { style, width } = terminal;
  const { verdict, model, format, operations, steps, wallMillis, explanation, anomalies = [] } = report;
  const word = verdict === 'violation' ? style.bad(verdict) : style.strong(verdict);
  print(terminal, `${report.file}: ${word}`);
  print(
    terminal,
    style.faint(`  ${operations} operations (${format}), model ${model}, ${steps} steps, ${wallMillis.toFixed(1)} ms`),
  );
  if (explanation !== '') print(terminal, `\n${wrapped(explanation, width, '  ')}`);
  if (anomalies.length > 0)
    print(
      terminal,
      `\n  ${verdict === 'ok' ? 'anomalies that this level allows' : 'anomalies'}: ${anomalies.join(', ')}`,
    );
  describeModels(terminal, report.models ?? []);
  for (const note of report.notes) printError(terminal, `note: ${note}`);
}
