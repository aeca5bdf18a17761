// @ts-check
/**
 * The entry point for the npm scripts: `node scripts/bootstrap.mjs <task> [arguments]`. It only needs Node.js and npm,
 * because each task installs and builds whatever it's missing.
 */
import { isSupportedNode, unsupportedNodeMessage } from './bootstrap/node-version.mjs';
import { TASKS } from './bootstrap/tasks.mjs';

const [task = '', ...args] = process.argv.slice(2);

if (!isSupportedNode(process.versions.node)) {
  console.error(unsupportedNodeMessage(process.versions.node));
  process.exitCode = 3;
} else if (Object.hasOwn(TASKS, task)) {
  await TASKS[task](args);
} else {
  console.error(`Unknown task "${task}": expected one of ${Object.keys(TASKS).join(', ')}.`);
  process.exitCode = 2;
}
