/** Describes a request's arrival and completion, for protocols whose responses have a status code. */
import type { RunCall } from './run-activity.ts';
import type { NodeSentence } from './run-event.ts';

export type CallSentence = Pick<NodeSentence, 'eventIndex' | 'node' | 'text' | 'importance' | 'call'>;

/** Names a call's receiver, such as `api` or `api (worker 2)`. */
export function describeTarget({ target, worker }: RunCall): string {
  return worker === undefined ? target : `${target} (worker ${worker})`;
}

export function describeCall(request: RunCall): CallSentence[] {
  const { id: call, replies, node, target, title, arrival, end, isPushed } = request;
  if (replies !== 'status' || isPushed === true) return [];
  const sentences: CallSentence[] = [];
  if (arrival !== undefined) {
    const text = `${describeTarget(request)} receives ${title} from ${node}`;
    sentences.push({ eventIndex: arrival.eventIndex, node: target, text, importance: 2, call });
  }
  if (end !== undefined) {
    const text =
      end.reply === undefined
        ? `${node} gets no response to ${title} from ${describeTarget(request)}: ${end.outcome}`
        : `${node} receives ${end.outcome} from ${describeTarget(request)} for ${title}`;
    sentences.push({ eventIndex: end.eventIndex, node, text, importance: 2, call });
  }
  return sentences;
}
