// @ts-check
/** `node scripts/find-node.mjs 24` prints the path of that version of Node.js, and downloads it if necessary. */
import { WORKSPACE_ROOT } from './bootstrap/workspace.mjs';
import { nodeBinary } from './node-versions/node-binary.mjs';

const { file, problem } = await nodeBinary(WORKSPACE_ROOT, Number(process.argv[2]));
if (problem === undefined) {
  console.log(file);
} else {
  console.error(problem);
  process.exitCode = 3;
}
