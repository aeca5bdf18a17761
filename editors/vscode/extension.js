/** Starts `barksim debug --dap` from the user's project, and adds step commands that VS Code doesn't provide. */
const fs = require('node:fs');
const path = require('node:path');
const vscode = require('vscode');

const STEPS = {
  backInto: { kind: 'into', direction: 'back' },
  backOut: { kind: 'out', direction: 'back' },
  backMessage: { kind: 'message', direction: 'back' },
  forwardMessage: { kind: 'message', direction: 'forward' },
  backEvent: { kind: 'event', direction: 'back' },
  forwardEvent: { kind: 'event', direction: 'forward' },
  backRequest: { kind: 'request', direction: 'back' },
  forwardRequest: { kind: 'request', direction: 'forward' },
};

const PROGRAM = 'node_modules/barksim/bundle/main.js';

exports.activate = ({ subscriptions }) => {
  subscriptions.push(
    vscode.debug.registerDebugAdapterDescriptorFactory('barksim', { createDebugAdapterDescriptor }),
    vscode.debug.registerDebugConfigurationProvider('barksim', { resolveDebugConfiguration }),
    vscode.languages.registerCodeLensProvider({ language: 'json' }, { provideCodeLenses }),
    vscode.commands.registerCommand('barksim.debugFailure', debugFailure),
    ...Object.entries(STEPS).map(([name, step]) =>
      vscode.commands.registerCommand(`barksim.${name}`, () =>
        vscode.debug.activeDebugSession?.customRequest('barksimStep', step),
      ),
    ),
  );
};

function isFailure(document) {
  return /"format":\s*"barksim-failure"/.test(document?.getText(new vscode.Range(0, 0, 3, 0)) ?? '');
}

function provideCodeLenses(document) {
  const command = { title: 'Debug this failure', command: 'barksim.debugFailure', arguments: [document.uri] };
  return isFailure(document) ? [new vscode.CodeLens(new vscode.Range(0, 0, 0, 0), command)] : [];
}

function debugFailure(uri = vscode.window.activeTextEditor?.document.uri) {
  return uri && vscode.debug.startDebugging(vscode.workspace.getWorkspaceFolder(uri), configurationOf(uri));
}

function configurationOf({ fsPath }) {
  return { type: 'barksim', request: 'launch', name: path.basename(fsPath, '.json'), target: fsPath };
}

/** Defaults to the open failure file, because F5 passes an empty configuration if there is no `launch.json`. */
function resolveDebugConfiguration(_folder, configuration) {
  if (configuration.request !== undefined) return configuration;
  const document = vscode.window.activeTextEditor?.document;
  if (isFailure(document)) return configurationOf(document.uri);
  throw new Error('Open a barksim failure file first. You can usually find them in sim/failures.');
}

/** Starts Node.js directly rather than through npx, so that stopping the session kills the adapter itself. */
function createDebugAdapterDescriptor({ workspaceFolder, configuration: { target = '' } }) {
  const start = path.isAbsolute(target) ? path.dirname(target) : (workspaceFolder?.uri.fsPath ?? process.cwd());
  const cwd = findFolderWith('package.json', start) ?? workspaceFolder?.uri.fsPath ?? start;
  const installed = findFolderWith(PROGRAM, cwd);
  if (installed === undefined) throw new Error(`barksim is not installed in ${cwd}. Run npm install there.`);
  // If the command were just `node`, VS Code would use its own runtime instead of the user's.
  const [command, ...args] = process.platform === 'win32' ? ['node.exe'] : ['/usr/bin/env', 'node'];
  return new vscode.DebugAdapterExecutable(command, [...args, path.join(installed, PROGRAM), 'debug', '--dap'], {
    cwd,
  });
}

/** Returns the nearest folder that contains `file`, searching upward from `folder`. */
function findFolderWith(file, folder) {
  if (fs.existsSync(path.join(folder, file))) return folder;
  return path.dirname(folder) === folder ? undefined : findFolderWith(file, path.dirname(folder));
}
