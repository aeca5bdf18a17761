/** `barksim debug --install-extension`: installs the bundled editor extension. */
import { spawnSync } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { UsageError } from '@barksim/project';
import { EXIT, type ExitStatus } from '../../exit-status.ts';
import { print, type Terminal } from '../../output/terminal.ts';

/** The commands that launch VS Code and its forks. */
const EDITORS = ['code', 'code-insiders', 'codium', 'cursor', 'code-server'];

/** Installs the extension in the editor `named`. If that is empty, uses the first editor it finds. */
export function installExtension(terminal: Terminal, named: string): ExitStatus {
  const file = fileURLToPath(new URL('barksim.vsix', import.meta.url));
  const editors = named === '' ? EDITORS : [named];
  const editor = editors.find((each) => call(each, ['--version']).status === 0);
  const byHand = `run "Extensions: Install from VSIX" in the editor and choose ${file}`;
  if (editor === undefined)
    throw new UsageError(`cannot run ${editors.join(' or ')}: pass --install-extension=COMMAND, or ${byHand}`);
  const { status, stdout, stderr } = call(editor, ['--install-extension', file, '--force']);
  if (status !== 0)
    throw new UsageError(`${editor} could not install the extension: ${(stderr || stdout).trim()}; ${byHand}`);
  print(terminal, `Installed the extension in ${editor}. Open a failure file there and click "Debug this failure".`);
  return EXIT.pass;
}

/** Runs an editor command. On Windows these are batch files, so they need a shell. */
function call(command: string, args: readonly string[]) {
  if (process.platform !== 'win32') return spawnSync(command, args, { encoding: 'utf8' });
  const words = [command, ...args].map((word) => (/\s/.test(word) ? `"${word}"` : word));
  return spawnSync(words.join(' '), { encoding: 'utf8', shell: true });
}
