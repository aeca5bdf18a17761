import { always, defineScenario, MILLISECOND, program } from 'barksim';
import { branch, clearing } from './bank.mjs';

// Periodically requests a transfer.
const teller = program({
  start(node) {
    node.after(node.random.int(5, 40) * MILLISECOND, 'order');
    return { number: 0 };
  },
  timers: {
    order(state, node) {
      const source = node.random.pick(node.group('branch'));
      const target = node.random.pick(node.group('branch').filter((each) => each !== source));
      state.number += 1;
      node.send(node.find('clearing'), {
        type: 'order',
        number: state.number,
        source,
        target,
        amount: node.random.int(1, 60),
      });
      node.after(node.random.int(5, 90) * MILLISECOND, 'order');
    },
  },
});

const sum = (numbers) => numbers.reduce((a, b) => a + b, 0);

export default defineScenario({
  name: 'bank',
  duration: '2s',
  nodes: { clearing, branch: [3, branch], teller: [2, teller] },
  network: { duplicatePpm: 30_000, duplicateSpreadMicros: 80_000 },
  disk: { syncMinMicros: 1_000, syncMaxMicros: 4_000 },
  faults: { on: ['clearing', 'branch'] },
  checks: [
    always('both branches have reserved a committed transfer', ({ clearing, branch }) => {
      if (!clearing.isUp) return true;
      for (const { id, phase, source, target } of Object.values(clearing.state.transfers)) {
        const parties = branch.filter((each) => each.isUp && [source, target].includes(each.id));
        const unaware = parties.find(({ state }) => state.hold?.id !== id && state.lastClosed < id);
        if (phase === 'commit' && unaware !== undefined) return `${unaware.name} has not reserved transfer ${id}`;
      }
      return true;
    }),
    always('a transfer has one outcome', (_nodes, { view, memory }) => {
      if (view.handled?.type !== 'outcome') return true;
      const { id, outcome } = view.handled;
      if (!memory.has(id)) memory.set(id, outcome);
      return memory.get(id) === outcome || `clearing both committed and aborted transfer ${id}`;
    }),
    always(
      { name: 'no debt', harm: 'impossible-result' },
      ({ branch }) => branch.every(({ state }) => state.balance >= 0) || 'a balance is negative',
    ),
    always({ name: 'money is conserved', harm: 'loss' }, ({ branch }) => {
      if (branch.some(({ isUp, state }) => !isUp || state.hold !== null)) return true;
      const total = sum(branch.map(({ state }) => state.balance));
      return total === 300 || `no transfer is open, but the branches have ${total} instead of 300`;
    }),
    always('an order is booked as one transfer', ({ clearing }, { view, memory }) => {
      const message = view.handledFrom === clearing.id ? view.handled : undefined;
      if (message?.type === 'reserve') memory.set(message.id, message.order);
      if (message?.type !== 'outcome' || message.outcome !== 'commit') return true;
      const order = memory.get(message.id);
      if (!memory.has(order)) memory.set(order, message.id);
      return memory.get(order) === message.id || `order ${order} is booked twice`;
    }),
  ],
});
