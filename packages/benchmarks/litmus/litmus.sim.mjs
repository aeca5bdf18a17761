// Defines the scenario for a cell, which is one case on one kind of node. See README.md.
import { defineScenario } from 'barksim';
import { CASES } from './cases.mjs';
import { withPeers } from './peers.mjs';
import { withProcess } from './processes.mjs';
import { withStateMachine } from './state-machines.mjs';

const RECORD_BYTES = 64;

/** `name` is CASE/KIND/buggy or CASE/KIND/twin. `binaries` is the folder that build.sh has compiled into. */
export function scenarioOf(name, binaries = './bin') {
  const [, caseName, kind, variant] = /^(.+)\/(.+)\/(buggy|twin)$/.exec(name) ?? [];
  const found = CASES.find((each) => each.name === caseName && each.kinds.includes(kind) && variant in each);
  if (found === undefined) throw new Error(`unknown scenario ${name}: expected one such as disk/no-fsync/linux/buggy`);
  const { both, faults, promise } = found;
  const env = { LITMUS: name };
  if (promise !== undefined) {
    const options = { kind, variant, faults: found[variant].faults, binaries, env };
    return defineScenario({ name, ...withPeers(found, options) });
  }
  const store = { recordBytes: RECORD_BYTES, ...both, ...found[variant] };
  if (kind === 'state-machine') return defineScenario({ name, ...withStateMachine(store, faults) });
  return defineScenario({ name, ...withProcess(store, { kind, faults, binaries, env }) });
}

export default scenarioOf(process.env.LITMUS ?? 'disk/no-fsync/state-machine/buggy');
