/** Describes a request's arrival and completion, for protocols whose responses have a status code. */
import type { SentenceWithGist } from '@barksim/sim-core';
import type { RunCall } from './run-activity.ts';

export interface CallSentence extends SentenceWithGist {
  readonly eventIndex: number;
  readonly node: string;
  /** The call's id. */
  readonly call: string;
}

export function describeCall(request: RunCall): CallSentence[] {
  const { id: call, replies, node, target, title, arrival, end, isPushed } = request;
  if (replies !== 'status' || isPushed === true) return [];
  const sentences: CallSentence[] = [];
  if (arrival !== undefined) {
    const text = `${target} receives ${title} from ${node}`;
    const gist = { kind: `request ${title.split(' ', 1)}`, nodes: [node], texts: [title] };
    sentences.push({ eventIndex: arrival.eventIndex, node: target, text, gist, importance: 2, call });
  }
  if (end !== undefined) {
    const text =
      end.reply === undefined
        ? `${node} gets no response to ${title} from ${target}: ${end.outcome}`
        : `${node} receives ${end.outcome} from ${target} for ${title}`;
    const kind = end.reply === undefined ? 'no-reply' : `reply ${end.statusCode ?? 'cut'}`;
    const gist = { kind, nodes: [target], texts: [title, String(end.statusCode ?? '')], detail: end.outcome };
    sentences.push({ eventIndex: end.eventIndex, node, text, gist, importance: 2, call });
  }
  return sentences;
}
