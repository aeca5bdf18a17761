/** 25 people share their news. Messages get lost, and three people are unreachable for a while. */
import { always, defineScenario, eventually, MILLISECOND, SECOND, type Moment } from 'barksim';
import { person, type Message } from './office.ts';

/** Returns the news, sender and receiver of the message that just arrived, if it has the given type. */
function arrived(type: Message['type'], { node, view }: Moment): { news: string[]; from: string; to: string } {
  const { handled, handledFrom } = view;
  if (handledFrom < 0 || (handled as Message).type !== type) return { news: [], from: '', to: '' };
  return { news: (handled as Message).news, from: view.nameOf(handledFrom), to: node!.name };
}

export default defineScenario({
  name: 'broadcast',
  duration: '1500ms',
  nodes: { person: [25, person] },
  faults: ['loss', { kind: 'isolation', nodes: ['person1', 'person2', 'person3'], at: 80_000, until: 300_000 }],
  checks: [
    always('nobody hears the same news from two people', (_nodes, moment) => {
      const { news, from, to } = arrived('news', moment);
      for (const each of news) {
        const first = moment.memory.get(`${to} ${each}`) ?? from;
        if (first !== from) return `${to} heard ${each} from both ${first} and ${from}`;
        moment.memory.set(`${to} ${each}`, from);
      }
      return true;
    }),
    always('nobody repeats news after a thanks', (_nodes, moment) => {
      const thanks = arrived('thanks', moment);
      for (const each of thanks.news) moment.memory.set(`${thanks.to} ${thanks.from} ${each}`, true);
      const { news, from, to } = arrived('news', moment);
      const repeated = news.find((each) => moment.memory.has(`${from} ${to} ${each}`));
      return repeated === undefined || `${from} sent ${repeated} to ${to} again, although ${to} had said thanks`;
    }),
    always('nobody talks to a neighbor twice in 40 ms', (_nodes, moment) => {
      const { news, from, to } = arrived('news', moment);
      if (news.length === 0) return true;
      const { nowMicros } = moment.view;
      const pause = (nowMicros - (moment.memory.get(`${from} ${to}`) ?? -SECOND)) / MILLISECOND;
      moment.memory.set(`${from} ${to}`, nowMicros);
      return pause >= 40 || `${from} talked to ${to} twice within ${pause} ms`;
    }),
    always('news takes at most eight steps', (_nodes, moment) => {
      const { news, from, to } = arrived('news', moment);
      for (const each of news) {
        const steps = (moment.memory.get(`${from} ${each}`) ?? 0) + 1;
        if (steps > 8) return `${each} took ${steps} steps to reach ${to}`;
        moment.memory.set(`${to} ${each}`, steps);
      }
      return true;
    }),
    eventually('everybody knows everything', ({ person }) => {
      const news = person.map(({ name }) => `${name}'s news`);
      for (const { name, state } of person) {
        const missing = news.find((each) => !state.known.includes(each));
        if (missing) return `${name} does not know ${missing}`;
      }
      return true;
    }),
  ],
});
