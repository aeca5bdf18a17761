/** The master of BarkFS on three machines. The requests of clients are the entries of the log that they share. */
import { MILLISECOND, type Node, type NodeId } from 'barksim';
import type { File, Request } from './barkfs.ts';
import { addToLog, createServer, type Command, type Message, type State } from './raft.ts';

export const master = createServer({
  /** A client sends its request to all masters, again and again, until it gets an answer. */
  request(state: State, request: Request, client: NodeId, node: Node<Message>) {
    if (state.role !== 'leader') return;
    // HOLE 1: this is what a single master does. What does a leader do?
    //| const answer = handle(state.files, request, client, node.clock.wall());
    //| if (answer !== null) node.send(client, answer);
    const isKnown = state.log.some(({ command }) => command?.client === client && command.request.id === request.id);
    if (!isKnown) addToLog(state, { request, client, atMicros: node.clock.wall() }, node);
    // END 1
  },
  /** A majority has the command in its log. Each master gets here, with all commands in the same order. */
  execute(state: State, { request, client, atMicros }: Command, node: Node<Message>) {
    // HOLE 2: who carries out the request? All must come to the same result, but one answer is enough.
    const answer = handle(state.files, request, client, atMicros);
    if (answer !== null && state.role === 'leader') node.send(client, answer);
    // END 2
  },
});

/** Carries out a request, as the single master did. Returns the answer, or null if the client has to ask again. */
function handle(files: Record<string, File>, request: Request, client: NodeId, nowMicros: number): Message | null {
  const { id } = request;
  const file = (files[request.file] ??= { version: 0, servers: [], writer: null, leaseEndMicros: 0, leased: 0 });
  if (request.type === 'commit') {
    const { version, servers } = request;
    if (version === file.leased) Object.assign(file, { version, servers, writer: null });
    return { type: 'committed', id, isDone: file.version === version };
  }
  if (request.isWriter) {
    if (file.writer !== null && file.writer !== client && nowMicros < file.leaseEndMicros) return null;
    Object.assign(file, { writer: client, leaseEndMicros: nowMicros + 100 * MILLISECOND, leased: file.leased + 1 });
  }
  return { type: 'opened', id, version: file.version, servers: file.servers, leased: file.leased };
}
