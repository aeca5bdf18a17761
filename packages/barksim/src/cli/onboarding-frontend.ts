/** Gives the package `onboarding` the terminal and the scenario files of the command line. */
import { once } from 'node:events';
import readline from 'node:readline';
import type { Frontend, ScenarioLoader } from '@barksim/onboarding';
import { alignedRows } from '../output/tables.ts';
import { print, printError, type Terminal } from '../output/terminal.ts';
import { findProject } from '../project/project.ts';
import { findScenarioFiles, loadScenarioFile, loadScenarioFiles } from '../project/scenario-files.ts';

const loader: ScenarioLoader = {
  findFiles: async (directory) => findScenarioFiles(await findProject(directory)),
  findFailures: async (directory) => (await findProject(directory)).failures,
  loadFiles: async (directory, wanted) => loadScenarioFiles(await findProject(directory), wanted),
  loadFile: loadScenarioFile,
};

export function frontendOf(terminal: Terminal): Frontend {
  const { width, commandName, input, errors } = terminal;
  return {
    loader,
    terminal: {
      width,
      commandName,
      canAsk: input.isTTY === true && errors.isTTY === true,
      print: (text) => print(terminal, text),
      printRows: (rows) => print(terminal, alignedRows(rows)),
      printProgress: (text) => printError(terminal, text),
      confirm: (question) => confirm(terminal, question),
    },
  };
}

/** The end of the input means no. The terminal stays in line mode, so Ctrl-C ends the program. */
async function confirm({ input, errors }: Terminal, question: string): Promise<boolean> {
  if (input.readableEnded) return false;
  errors.write(`${question} [y/N] `);
  const reader = readline.createInterface({ input });
  const [answer = ''] = await Promise.race([once(reader, 'line'), once(reader, 'close')]);
  reader.close();
  return /^y(?:es)?$/i.test(answer.trim());
}
