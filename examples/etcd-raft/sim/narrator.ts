/** Describes, in failure reports, how a leader handles reads after it has been replaced. Doesn't affect the run. */
import type { Narrator } from 'barksim/protocols';
import type { Message, State } from './formats.ts';

export const narrator: Narrator<State> = {
  event({ node, header, lines, after, nodeNames, stateOf }) {
    const { role, term } = after.exposed.status;
    const successor = nodeNames.find((name) => {
      const other = (stateOf(name) as Partial<State> | undefined)?.exposed?.status;
      return other?.role === 'leader' && other.term > term;
    });
    if (role !== 'leader' || successor === undefined || header.kind !== 'message') return [];

    const { type, key, entries, context } = header.data as Message;
    const say = (text: string) => [{ text: `${node} ${text}`, importance: 3 as const }];
    if (type === 'get') return say(`starts reading key "${key}" as leader of term ${term}, but ${successor} took over`);
    if (type === 'MsgReadIndex') return say(`queues read ${entries![0]!.data} from ${header.from}`);
    return lines
      .filter((line) => line.kind === 'send' && line.type === 'answer')
      .flatMap(({ to }) => say(`gets ${type} ${context ?? ''} from ${header.from}, and answers ${to}`));
  },
};
