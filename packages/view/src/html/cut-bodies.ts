/** Truncates request and reply bodies to keep the page small, unless a fault hit the call or the report mentions it. */
import type { RunCall, RunOverview } from '@barksim/debugger';

/** The number of characters to keep when truncating a body. */
const MAX_BODY_LENGTH = 8_000;

export function withShortBodies(run: RunOverview): RunOverview {
  const storyEvents = new Set(run.events.filter(({ story }) => story !== undefined).map(({ index }) => index));
  const calls = run.activity.calls.map((call): RunCall => {
    const { start, arrival, end, fault, request, partialReply } = call;
    const isInStory = [start, arrival, end].some((moment) => moment && storyEvents.has(moment.eventIndex));
    if (fault !== undefined || isInStory) return call;
    return {
      ...call,
      request: cut(request),
      ...(partialReply && { partialReply: cut(partialReply) }),
      ...(end?.reply && { end: { ...end, reply: cut(end.reply) } }),
    };
  });
  return { ...run, activity: { ...run.activity, calls } };
}

function cut(content: RunCall['request']): RunCall['request'] {
  const { body, wholeBytes } = content;
  if (body.length <= MAX_BODY_LENGTH) return content;
  return { ...content, body: `${body.slice(0, MAX_BODY_LENGTH)}…`, wholeBytes: wholeBytes ?? Buffer.byteLength(body) };
}
