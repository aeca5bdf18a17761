// A Node.js store that runs file steps. Its environment describes it, and its argument is the kind of node.
import fs from 'node:fs';
import { promisify } from 'node:util';
import { CORRUPT, filesOf, recoverVersion, stepsToBoot, stepsToSave } from './file-steps.mjs';
import { serve } from './serve.mjs';

const { O_CREAT, O_DSYNC, O_TRUNC, O_WRONLY } = fs.constants;
const FOLDER = '/store';
const store = { ...process.env, recordBytes: Number(process.env.recordBytes) };
const isSync = process.argv[2] === 'node-sync';

const pathOf = (file) => `${FOLDER}/${file}`;
const exists = (file) => fs.existsSync(pathOf(file));
const call = (name, ...args) => (isSync ? fs[`${name}Sync`](...args) : promisify(fs[name])(...args));

const ACTIONS = {
  async write({ file, offset, text, argument: mode }) {
    const fd = await call('open', pathOf(file), O_CREAT | O_WRONLY | (mode === 'dsync' ? O_DSYNC : 0));
    try {
      for (let done = 0; done < text.length;) {
        const result = await call('write', fd, Buffer.from(text), done, text.length - done, offset + done);
        done += isSync ? result : result.bytesWritten;
      }
    } catch (error) {
      if (mode !== 'unchecked') throw error;
    }
    await call('close', fd);
  },
  async fsync({ file, argument: mode }) {
    const fd = await call('open', pathOf(file), 'r');
    try {
      await call('fsync', fd);
    } catch (error) {
      if (mode !== 'retry') throw error;
      await call('fsync', fd);
    }
    await call('close', fd);
  },
  truncate: async ({ file }) => call('close', await call('open', pathOf(file), O_CREAT | O_WRONLY | O_TRUNC)),
  rename: ({ file, argument: target }) => call('rename', pathOf(file), pathOf(target)),
};

async function perform(steps) {
  for (const step of steps) await ACTIONS[step.action](step);
}

/** Returns steps that sync some files, their folder, and that folder's own name. */
function stepsToSync(files) {
  return [...files, '.', '..'].map((file) => ({ action: 'fsync', file }));
}

fs.mkdirSync(FOLDER, { recursive: true });
let version = recoverVersion(store, (file) => (exists(file) ? fs.readFileSync(pathOf(file), 'latin1') : ''));
for (const file of filesOf(store)) if (!exists(file)) await perform([{ action: 'truncate', file }, ...stepsToSync([])]);
// An earlier process may have left data that is only in the page cache.
if (version !== CORRUPT) await perform([...stepsToBoot(store, version), ...stepsToSync(filesOf(store))]);

serve(async (isPut) => {
  if (isPut && version !== CORRUPT) {
    version += 1;
    await perform(stepsToSave(store, version));
  }
  return version;
});
