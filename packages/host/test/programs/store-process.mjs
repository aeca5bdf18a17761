/** Runs the store with the node options in its argument. */
import { startNode } from '../../dist/index.js';
import { store } from './store.mjs';

await startNode({ ...JSON.parse(process.argv[2]), program: store, log() {} });
process.on('disconnect', () => process.exit());
process.send('started');
