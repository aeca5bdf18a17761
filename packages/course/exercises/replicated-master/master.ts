/** The BarkFS master, replicated on three machines. Client requests become entries in their shared log. */
import { MILLISECOND, type Node, type NodeId } from 'barksim';
import type { File, Request } from './barkfs.ts';
import { addToLog, createServer, type Command, type Message, type State } from './raft.ts';

export const master = createServer({
  /** Handles a client request. Clients send each request to all masters and retry until they get an answer. */
  request(state: State, request: Request, client: NodeId, node: Node<Message>) {
    if (state.role !== 'leader') return;
    // HOLE 1: this code works for a single master. What should a leader do instead?
    //| const answer = handle(state.files, request, client, node.clock.wall());
    //| if (answer !== null) node.send(client, answer);
    const isKnown = state.log.some(({ command }) => command?.client === client && command.request.id === request.id);
    if (!isKnown) addToLog(state, { request, client, atMicros: node.clock.wall() }, node);
    // END 1
  },
  /** Runs on every master once a majority has logged the command. All masters see the same order. */
  execute(state: State, { request, client, atMicros }: Command, node: Node<Message>) {
    // HOLE 2: who executes the request? Every master must reach the same result, but one answer is enough.
    const answer = handle(state.files, request, client, atMicros);
    if (answer !== null && state.role === 'leader') node.send(client, answer);
    // END 2
  },
});

/** Executes a request, as the single master did. Returns the answer, or null if the client has to retry. */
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
