/** Generates everything after the introduction of docs/reference/cli.md from `--help`. `-u` updates the page. */
import fs from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { barksim } from '../support/run-barksim.ts';

async function help(...command: string[]): Promise<string> {
  const { status, stdout } = await barksim([...command, '--help'], { env: { COLUMNS: '100' } });
  expect(status).toBe(0);
  return stdout;
}

/** Returns a section for each command, with its help. */
async function describeCommands(): Promise<string> {
  const commands = Array.from((await help()).matchAll(/^ {2}(\w+) {2,}\S/gm), ([, name]) => name!);
  const sections = [];
  for (const command of commands) {
    // The introduction already covers these options.
    const text = (await help(command)).replace(/^For program files:\n.*?\n\n/ms, '');
    sections.push(`## ${command}\n\n\`\`\`text\n${text.trimEnd()}\n\`\`\`\n`);
  }
  return sections.join('\n');
}

it('docs/reference/cli.md is up to date', async () => {
  const file = fileURLToPath(new URL('../../../../docs/reference/cli.md', import.meta.url));
  const [introduction] = fs.readFileSync(file, 'utf8').split(/^## /m) as [string];
  await expect(introduction + (await describeCommands())).toMatchFileSnapshot(file);
});
