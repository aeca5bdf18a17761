/** Describes the events of the register store, for the story of a failure. Replicas keep their values on disk only. */
import type { Answer, RegisterMessage, ReplicaState } from '@barksim/barkfs-nodes/register';
import type { NarratedEvent, Narrator, Sentence } from '@barksim/authoring/observers';

export const replicaNarrator: Narrator<ReplicaState> = {
  event({ node, hasBooted, header, lines, before, after }: NarratedEvent<ReplicaState>): Sentence[] {
    if (hasBooted) return [{ text: `${node} restarts`, importance: 3 }];
    if (header.kind !== 'message') return [];
    const message = header.data as RegisterMessage;
    if (message.type === 'store') {
      const { key, text } = message;
      const isStored = after.storedCount > before.storedCount;
      const value = text === '' ? 'no value' : text;
      const what = isStored ? `stores ${value} for key ${key}` : `keeps a newer value for key ${key} than ${value}`;
      return [{ text: `${node} ${what}`, importance: isStored ? 2 : 1 }];
    }
    const answer = lines.find(({ kind, type }) => kind === 'send' && type === 'answer')?.data as Answer | undefined;
    if (message.type !== 'query' || answer === undefined) return [];
    const value = answer.text === '' ? 'no value' : answer.text;
    return [{ text: `${node} tells ${header.from} that key ${message.key} has ${value}`, importance: 2 }];
  },
};
