/** Keeps a page small: only the calls of the story and those with a fault keep their whole bodies. */
import type { RunCall, RunOverview } from '@barksim/debugger';

/** The number of characters that remain of other bodies. */
const MAX_BODY_LENGTH = 8_000;

export function withShortBodies(run: RunOverview): RunOverview {
  const told = new Set(run.events.filter(({ story }) => story !== undefined).map(({ index }) => index));
  const calls = run.activity.calls.map((call): RunCall => {
    const { start, arrival, end, fault, request, partialReply } = call;
    if (fault !== undefined || [start, arrival, end].some((moment) => moment && told.has(moment.eventIndex)))
      return call;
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
