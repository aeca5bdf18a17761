// @ts-check
/**
 * Runs the workflow that `barksim init` writes under act, on a pull request without a bug and on one with a bug. It
 * needs `npm run pack`. The steps run on this machine, and the two actions that need GitHub do nothing.
 */
import assert from 'node:assert/strict';
import fs from 'node:fs';
import path from 'node:path';
import { WORKSPACE_ROOT } from '../bootstrap/workspace.mjs';
import { UserFolder } from '../user-projects/user-folder.mjs';

const SCENARIO = 'sim/counter.sim.ts';
const WITH_BUG = "export default { ...correct, build: (plan) => correct.build(plan, 'answers-before-saving') };";

const folder = new UserFolder('workflow', []);
const outside = new UserFolder('act', []);
outside.write({ 'action/action.yml': "runs: { using: composite, steps: [{ run: 'true', shell: sh }] }" });
folder.write({ 'package.json': '{}', '.gitignore': 'node_modules\n' });
fs.copyFileSync(path.join(WORKSPACE_ROOT, 'barksim.tgz'), path.join(folder.path, 'barksim.tgz'));
await folder.run('git init && npm install --save-dev ./barksim.tgz');
await folder.run('npx barksim init --example --yes');

const actions =
  folder.read('.github/workflows/barksim.yml').match(/actions\/(?:setup-node|upload-artifact)@\S+/g) ?? [];
const pullRequest = [
  'git add --all && git -c user.name=test -c user.email=test@example.com commit --message change &&',
  'ACT_DISABLE_VERSION_CHECK=1 act pull_request --platform ubuntu-latest=-self-hosted --secret GITHUB_TOKEN=none',
  `--action-offline-mode --no-cache-server --action-cache-path ${outside.path}/cache`,
  ...actions.map((action) => `--local-repository ${action}=${outside.path}/action`),
].join(' ');

assert.match(await folder.run(pullRequest), /no failures/);
folder.write({ [SCENARIO]: folder.read(SCENARIO).replace('export default', 'const correct =') + WITH_BUG });
assert.match(await folder.run(pullRequest, 1), /::error .*linearizable/);
folder.remove();
outside.remove();
