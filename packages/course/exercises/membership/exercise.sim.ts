/** Five members monitor each other while some of them crash, pause or are cut off. */
import { always, defineScenario, eventually, MILLISECOND } from 'barksim';
import { member, type Message } from './members.ts';

const isAlive = (life: number) => life % 2 === 0;

export default defineScenario({
  name: 'membership',
  duration: '2s',
  nodes: { member: [5, member] },
  faults: [
    'crash',
    'partition',
    'isolation',
    'pause',
    'loss',
    { kind: 'crash', nodes: ['member5'], at: 400 * MILLISECOND },
  ],
  checks: [
    eventually('members know who is alive', ({ member }) => {
      for (const { name, state } of member.filter(({ isUp }) => isUp)) {
        const wrong = member.find(({ id, isUp }) => isAlive(state.lives[id]!) !== isUp);
        if (wrong) return `${name} wrongly believes that ${wrong.name} is ${wrong.isUp ? 'dead' : 'alive'}`;
      }
      return true;
    }),
  ],
});

/** All members are alive, but member1 and member2 cannot reach each other. */
export const brokenLink = defineScenario({
  name: 'membership-broken-link',
  duration: '1s',
  nodes: { member: [5, member] },
  faults: [{ kind: 'partial-partition', pairs: [['member1', 'member2']], at: 0 }],
  checks: [
    always('nobody buries the living', ({ member }) => {
      for (const { name, state } of member) {
        const buried = member.find(({ id }) => !isAlive(state.lives[id]!));
        if (buried) return `${name} believes that ${buried.name} is dead`;
      }
      return true;
    }),
    always('a member asks one other at a time', (_nodes, { node, view, memory }) => {
      const { type, asker } = (view.handled ?? {}) as Partial<Message>;
      if (type !== 'ping' || asker !== view.handledFrom) return true;
      const last = memory.get(asker);
      memory.set(asker, { name: node!.name, atMicros: view.nowMicros });
      if (last === undefined || last.name === node!.name) return true;
      const millis = (view.nowMicros - last.atMicros) / MILLISECOND;
      return millis >= 40 || `${view.nameOf(asker)} pinged ${node!.name} only ${millis} ms after ${last.name}`;
    }),
  ],
});
