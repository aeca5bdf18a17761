/** Starts `barksim debug --dap` of the project that is open in VS Code. With `--no`, npx downloads nothing. */
const vscode = require('vscode');

exports.activate = ({ subscriptions }) => {
  subscriptions.push(
    vscode.debug.registerDebugAdapterDescriptorFactory('barksim', {
      createDebugAdapterDescriptor({ workspaceFolder }) {
        const options = workspaceFolder === undefined ? {} : { cwd: workspaceFolder.uri.fsPath };
        const [program, ...args] = process.platform === 'win32' ? ['cmd', '/c', 'npx'] : ['npx'];
        return new vscode.DebugAdapterExecutable(program, [...args, '--no', 'barksim', 'debug', '--dap'], options);
      },
    }),
  );
};
