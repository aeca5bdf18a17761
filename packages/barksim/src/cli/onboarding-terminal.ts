/** Adapts the CLI's terminal for the `onboarding` package. */
import { once } from 'node:events';
import readline from 'node:readline';
import type { Terminal as OnboardingTerminal } from '@barksim/onboarding';
import { alignedRows } from '../output/tables.ts';
import { print, printError, type Terminal } from '../output/terminal.ts';

export function forOnboarding(terminal: Terminal): OnboardingTerminal {
  const { width, commandName, input, errors } = terminal;
  return {
    width,
    commandName,
    canAsk: input.isTTY === true && errors.isTTY === true,
    stdio: 'inherit',
    print: (text) => print(terminal, text),
    printRows: (rows) => print(terminal, alignedRows(rows)),
    printProgress: (text) => printError(terminal, text),
    ask: (question) => ask(terminal, question),
    confirm: async (question) => /^y(?:es)?$/i.test(await ask(terminal, `${question} [y/N]`)),
  };
}

/** Asks a question, treating end of input as an empty answer. The terminal stays in line mode, so Ctrl-C works. */
async function ask({ input, errors }: Terminal, question: string): Promise<string> {
  if (input.readableEnded) return '';
  errors.write(`${question} `);
  const reader = readline.createInterface({ input });
  const [answer = ''] = await Promise.race([once(reader, 'line'), once(reader, 'close')]);
  reader.close();
  return answer.trim();
}
