/** Labels TCP segments and UDP datagrams for reports. Calls and console output are described from the trace instead. */
import type { Datagram, ProcessState, Segment } from '@barksim/processes';
import { STREAM_PIECES, type Narrator } from '@barksim/sim-core';
import { namePacket } from '@barksim/wire';

/** Matches text that has no control characters and ends partway through a UTF-8 character. */
const ENDS_INSIDE_CHARACTER = /^[\t\n\r -~\x80-\xF4]*(?:[\xC2-\xF4]|[\xE0-\xF4][\x80-\xBF]|[\xF0-\xF4][\x80-\xBF]{2})$/;

export const processNarrator: Narrator<ProcessState, Segment | Datagram> = {
  event: ({ node, hasBooted }) => (hasBooted ? [{ text: `${node} restarts`, importance: 3 }] : []),
  message(sent) {
    if (sent.type === 'udp') return sent.type;
    return nameSegment(sent) ?? (sent.type === 'syn' ? 'connection request' : sent.type);
  },
  isRoutine: (sent) => sent.type !== 'udp' && sent.type !== 'syn' && nameSegment(sent) === undefined,
  piece(sent) {
    if (sent.type !== 'data') return undefined;
    if (ENDS_INSIDE_CHARACTER.test(sent.bytes))
      return { text: 'in pieces, one of which ends inside a UTF-8 character', isSuspicious: true };
    return STREAM_PIECES.get(sent)?.after ? { text: 'in several pieces', isSuspicious: false } : undefined;
  },
};

/** Names the request or response that starts in the segment. */
function nameSegment(segment: Segment): string | undefined {
  return segment.type === 'data' ? namePacket(segment.bytes) : undefined;
}
