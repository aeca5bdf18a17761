// Runs a store as a state machine, with a client that keeps asking it to save the next version.
import { always, MILLISECOND, program } from 'barksim';
import { CORRUPT, recoverVersion, stepsToBoot, stepsToSave } from './stores/file-steps.mjs';
import { findProblem } from './versions.mjs';

const MAX_FILE_BYTES = 1 << 20;

/** Runs the remaining steps, up to the next sync. */
function resume(state, node) {
  while (state.steps.length > 0) {
    const { action, file, offset, text, argument: mode, minVersion } = state.steps.shift();
    if (action === 'fsync') return node.whenDurable('resume');
    if (action === 'reply') node.send(node.find('client'), { type: 'version', version: state.version, minVersion });
    else if (action === 'truncate') node.disk.file(file).truncate(0);
    else {
      try {
        node.disk.file(file).write(offset, Buffer.from(text));
      } catch (error) {
        if (mode !== 'unchecked') throw error;
      }
    }
  }
  state.isBusy = false;
}

function storeProgram(store) {
  return program({
    start(node) {
      const read = (file) => Buffer.from(node.disk.file(file).read(0, MAX_FILE_BYTES)).toString('latin1');
      const version = recoverVersion(store, read);
      const steps = version === CORRUPT ? [] : [...stepsToBoot(store, version), { action: 'fsync' }];
      const state = { version, steps, isBusy: true };
      resume(state, node);
      return state;
    },
    timers: { resume },
    on: {
      request(state, { minVersion }, _from, node) {
        if (state.isBusy) return;
        state.isBusy = true;
        if (state.version !== CORRUPT) {
          state.version += 1;
          state.steps = stepsToSave(store, state.version);
        }
        state.steps.push({ action: 'reply', minVersion });
        resume(state, node);
      },
    },
  });
}

const client = program({
  start(node) {
    node.after('100ms', 'tick');
    return { confirmed: 0, problem: null };
  },
  timers: {
    tick(state, node) {
      node.after(node.random.int(10 * MILLISECOND, 400 * MILLISECOND), 'tick');
      node.send(node.find('store'), { type: 'request', minVersion: state.confirmed + 1 });
    },
  },
  on: {
    version(state, { version, minVersion }) {
      state.problem = findProblem(version, minVersion) ?? state.problem;
      state.confirmed = Math.max(state.confirmed, version);
    },
  },
});

/** Returns the scenario's options. */
export function withStateMachine(store, faults = { kinds: 'common' }) {
  return {
    nodes: { store: storeProgram(store), client },
    // Like a ready-made client, ours only sees network faults.
    faults: { ...faults, on: ['store'] },
    checks: [always('litmus', (nodes) => nodes.client.state.problem ?? true)],
  };
}
