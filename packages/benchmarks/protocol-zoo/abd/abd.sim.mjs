import { always, defineScenario, linearizable, nodeProcess } from 'barksim';
import { keyValue } from 'barksim/protocols';
import { EMPTY, isNewer } from './versions.mjs';

const KEYS = ['x', 'y'];
const loaded = (nodes) => nodes.filter(({ isUp, state }) => isUp && state.exposed.registers !== undefined);
const registerOf = ({ state }, key) => state.exposed.registers[key] ?? EMPTY;
const env = ({ peers }) => ({ PEERS: peers.join() });

export default defineScenario({
  name: 'abd',
  duration: '3s',
  // A peer exits after a disk error. An uncaught error still fails the run.
  nodes: { peer: [3, nodeProcess(new URL('peer.mjs', import.meta.url), { env, onError: 'report' })] },
  checks: [
    always('a version never goes back', ({ peer }, { memory }) => {
      for (const node of loaded(peer)) {
        for (const key of KEYS) {
          const place = `${key} on ${node.name}`;
          if (isNewer(memory.get(place) ?? EMPTY, registerOf(node, key))) return `${place} is older than before`;
          memory.set(place, registerOf(node, key));
        }
      }
      return true;
    }),
    always('a finished write is on a majority', ({ peer }) => {
      for (const { name, state } of loaded(peer)) {
        for (const [key, register] of Object.entries(state.exposed.written)) {
          const behind = loaded(peer).filter((node) => isNewer(register, registerOf(node, key)));
          if (2 * behind.length >= peer.length) return `most peers are missing ${name}'s write to ${key}`;
        }
      }
      return true;
    }),
    linearizable(keyValue()),
  ],
});
