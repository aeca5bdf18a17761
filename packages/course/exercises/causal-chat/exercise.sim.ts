/** Three members chat. No messages are lost, but one in five is delayed, so they arrive out of order. */
import { always, defineScenario, eventually } from 'barksim';
import { member } from './chat.ts';

export default defineScenario({
  name: 'causal-chat',
  duration: '500ms',
  nodes: { member: [3, member] },
  faults: [],
  network: { reorderPpm: 200_000, reorderWindowMicros: 100_000 },
  checks: [
    always('no answer before its question', (_nodes, { node, memory }) => {
      const chat: string[] = node?.state.chat ?? [];
      for (const [at, post] of chat.entries()) {
        const before = chat.slice(0, at);
        // The first member to show a post is its author, so `memory` records what the author had seen.
        if (!memory.has(post)) memory.set(post, before);
        const missing = memory.get(post).find((seen: string) => !before.includes(seen));
        if (missing) return `${node!.name} shows ${post}, but not ${missing}, which its author had seen`;
      }
      return true;
    }),
    always('a post carries one number for each member', ({ member }, { view }) => {
      if (view.handledFrom < 0) return true;
      const { clock } = view.handled as { clock: unknown[] };
      return clock.length <= member.length || `a post carries ${clock.length} numbers for ${member.length} members`;
    }),
    eventually('everybody sees each post once', ({ member }) => {
      for (const post of member.flatMap(({ name }) => [`${name}-1`, `${name}-2`, `${name}-3`])) {
        for (const { name, state } of member) {
          const count = state.chat.filter((each) => each === post).length;
          if (count !== 1) return `${name} shows ${post} ${count} times instead of once`;
        }
      }
      return true;
    }),
  ],
});
