/** `barksim debug --install-extension`: installs the extension that the bundle contains. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { UsageError } from '@barksim/project';
import { EXIT, type ExitStatus } from '../../exit-status.ts';
import { print, type Terminal } from '../../output/terminal.ts';

/** The commands of VS Code, and of editors that are made from it. */
const EDITORS = ['code', 'code-insiders', 'codium', 'cursor', 'code-server'];

/** `named` is empty if the option has no value. */
export function installExtension(terminal: Terminal, named: string): ExitStatus {
  const file = fileURLToPath(new URL('barksim.vsix', import.meta.url));
  const editors = named === '' ? EDITORS : [named];
  const editor = editors.find((each) => call(each, ['--version']).status === 0);
  const byHand = `run "Extensions: Install from VSIX" in the editor, and choose ${file}`;
  if (editor === undefined)
    throw new UsageError(`cannot run ${editors.join(' or ')}: pass --install-extension=COMMAND, or ${byHand}`);
  const { status, stdout, stderr } = call(editor, ['--install-extension', file, '--force']);
  if (status !== 0)
    throw new UsageError(`${editor} has refused the extension: ${(stderr || stdout).trim()}; ${byHand}`);
  print(terminal, `Installed the extension in ${editor}. Open a failure file there, and click "Debug this failure".`);
  return EXIT.pass;
}

/** On Windows, the commands are batch files, which need a shell. */
function call(command: string, args: readonly string[]) {
  return process.platform === 'win32'
    ? spawnSync([command, ...args].map((word) => (/\s/.test(word) ? `"${word}"` : word)).join(' '), {
        encoding: 'utf8',
        shell: true,
      })
    : spawnSync(command, args, { encoding: 'utf8' });
}
