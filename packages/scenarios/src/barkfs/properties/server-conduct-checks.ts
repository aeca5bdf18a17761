/**
 * Checks that a chunk server responds correctly to each message. Other checks rarely catch a missing response, because
 * retries and timeouts turn it into a mere delay.
 */
import type { BarkfsMessage, ChunkServerState, ServerOrder } from '@barksim/barkfs-nodes/barkfs';
import type { NodeId } from '@barksim/authoring';
import { checkExtensionsUsed } from './lease-checks.ts';
import type { MessageOf, ObserverContext, SentMessage, WatchedServer } from './observer-context.ts';
import { serverStateOf, watchedServer } from './observer-context.ts';
import { OLD_MESSAGES_IGNORED, REQUESTS_ANSWERED } from './property-names.ts';

/** A message that a server handled, and the messages it sent in response. */
interface Step<Message = BarkfsMessage> {
  readonly server: NodeId;
  readonly from: NodeId;
  readonly message: Message;
  readonly sent: readonly SentMessage[];
}

/** Checks a server's response to this event. Must run before `checkServer` overwrites the server's previous state. */
export function checkConduct(context: ObserverContext, server: NodeId, sent: readonly SentMessage[]): void {
  const { handled, handledFrom: from, nowMicros } = context.view;
  const state = serverStateOf(context, server);
  const watched = watchedServer(context, server);
  const message = handled as BarkfsMessage | { readonly type: 'scrub-loaded' } | undefined;
  if (sent.some((each) => each.message.type === 'mutation-reply')) checkReadsReleased(context, server);
  if (message === undefined) return;
  if (message.type === 'scrub-loaded') watched.scrubbedAt.set(state.scrub.handle, nowMicros);
  else if (message.type === 'write' || message.type === 'append')
    checkRepeatedReply(context, { server, from, message, sent });
  else if (message.type === 'mutation-ack') checkDiskFullReported(context, { server, from, message, sent });
  else if (message.type === 'chunk-copy') checkCloneContinues(context, { server, from, message, sent });
  else if ('term' in message) checkOrder(context, { server, from, message, sent });
  watchSession(watched, state);
}

export function watchSession(watched: WatchedServer, state: ChunkServerState): void {
  const { master, session, term, cloneCount } = state;
  watched.master = master.node;
  watched.session = session;
  watched.term = term;
  watched.cloneCount = cloneCount;
  watched.clonedBytes = clonedBytesOf(state);
}

function clonedBytesOf({ clones }: ChunkServerState): number {
  return clones.reduce((sum, { length }) => sum + length, 0);
}

function checkOrder(context: ObserverContext, step: Step<ServerOrder>): void {
  const { server, from, message } = step;
  const { master, session, term } = watchedServer(context, server);
  const matchesSession = message.type === 'registered' ? message.session > session : message.session === session;
  if (from !== master || message.term < term || !matchesSession) return checkIgnored(context, step);
  const { replicas } = serverStateOf(context, server);
  if (message.type === 'heartbeat-reply') checkExtensionsUsed(context, server, message);
  if (message.type === 'unknown-session' && serverStateOf(context, server).session === session && session >= 0)
    reportUnanswered(context, step, 'another registration');
  if (message.type === 'delete-replica' && !replicas.has(message.handle)) expectReply(context, step, 'replica-deleted');
  if (message.type === 'adopt-version') {
    const replica = replicas.get(message.handle);
    // The ack is sent later, once the version is durable.
    if (replica?.version === message.version) watchedServer(context, server).owedAcks.add(message.handle);
  }
  if (message.type === 'grant-lease') {
    const lease = replicas.get(message.handle)?.lease;
    const isNew = serverStateOf(context, server).changeCount !== watchedServer(context, server).changeCount;
    if (isNew && lease?.version === message.version) expectReply(context, step, 'lease-held');
  }
}

function checkIgnored(context: ObserverContext, { server, from, message, sent }: Step<ServerOrder>): void {
  const { view, report } = context;
  const { changeCount, cloneCount, session } = serverStateOf(context, server);
  const before = watchedServer(context, server);
  const isSame = changeCount === before.changeCount && cloneCount === before.cloneCount && session === before.session;
  if (isSame && !sent.some((each) => each.from === server)) return;
  report.violation(
    OLD_MESSAGES_IGNORED,
    'a chunk server ignores commands from other sessions and deposed leaders',
    `${view.nameOf(server)} acted on ${message.type} from session ${message.session}, term ${message.term}`,
    [server, from],
  );
}

/** Checks that a primary resends its reply to a completed request if the client is still waiting for it. */
function checkRepeatedReply(context: ObserverContext, step: Step<MessageOf<'write' | 'append'>>): void {
  const { serials, firstOpen } = context.state;
  const { session, request, handle, version } = step.message;
  const first = Math.max(firstOpen.get(session) ?? 0, step.message.firstOpen);
  firstOpen.set(session, first);
  if (request >= first && serials.has(`${step.from}:${request}:${handle}@${version}`))
    expectReply(context, step, 'mutation-reply');
}

/** Checks that the client gets `no-space` if and only if the secondary reported a full disk. */
function checkDiskFullReported(context: ObserverContext, step: Step<MessageOf<'mutation-ack'>>): void {
  const { message } = step.sent.find(({ from }) => from === step.server) ?? {};
  if (message?.type === 'mutation-reply' && (message.outcome === 'no-space') !== step.message.diskIsFull)
    reportUnanswered(context, step, 'a reply that tells the client whether the disk is full');
}

/** Checks that strict reads only wait while a mutation of their chunk is in progress. */
function checkReadsReleased(context: ObserverContext, server: NodeId): void {
  const { replicas, inFlight } = serverStateOf(context, server);
  for (const { handle, lease } of replicas.values()) {
    if (lease === null || lease.reads.length === 0 || inFlight.some((mutation) => mutation.handle === handle)) continue;
    const expected = `a read of chunk ${handle} is answered once the mutations before it are complete`;
    context.report.violation(REQUESTS_ANSWERED, expected, `${context.view.nameOf(server)} has not replied`, [server]);
  }
}

/** Checks that a server that is copying a chunk requests more data, unless it has hit the bandwidth limit. */
function checkCloneContinues(context: ObserverContext, step: Step<MessageOf<'chunk-copy'>>): void {
  const now = context.view.monotonicClockOf(step.server);
  const state = serverStateOf(context, step.server);
  const clone = state.clones.find(({ handle }) => handle === step.message.handle);
  const hasStored = clonedBytesOf(state) > watchedServer(context, step.server).clonedBytes;
  if (hasStored && clone?.isComplete === false && clone.askedAt < now) expectReply(context, step, 'pull-chunk');
}

function expectReply(context: ObserverContext, step: Step, type: BarkfsMessage['type']): void {
  if (!step.sent.some(({ to, message }) => to === step.from && message.type === type))
    reportUnanswered(context, step, type);
}

function reportUnanswered({ view, report }: ObserverContext, { server, from, message }: Step, reply: string): void {
  const expected = `${view.nameOf(server)} responds to ${message.type} from ${view.nameOf(from)} with ${reply}`;
  report.violation(REQUESTS_ANSWERED, expected, 'it sent no such response', [server, from]);
}
