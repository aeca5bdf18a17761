/** Demonstrates the eight fallacies of distributed computing (Deutsch and Gosling, 1994 to 1997). */
import { MILLISECOND, program, SECOND, type Node, type NodeId } from '@barksim/authoring';
import type { Demonstration, Result } from './demonstration.ts';

const CALLS = 100;

type Call = { readonly type: 'call'; readonly id: number; readonly reads?: number };
type Answer = { readonly type: 'answer'; readonly id: number };

const server = program({
  start: (_node: Node<Call | Answer>) => ({}),
  on: { call: (_state, { id }, from, node) => node.send(from, { type: 'answer', id }) },
});

interface Caller {
  readonly answered: number[];
  /** Time of the last answer. */
  endMicros: number;
}

const answeredOf = ({ nodes }: Result): string => `${nodes.client.state.answered.length} of ${CALLS}`;
const durationOf = ({ nodes }: Result): string => `${(nodes.client.state.endMicros / SECOND).toFixed(2)} s`;

export const reliable: Demonstration<boolean> = {
  title: 'Fallacy 1: the network is reliable',
  situation: `A client makes ${CALLS} calls, and 5% of all messages are lost.`,
  choice: 'with no reply, the client',
  variants: { waits: false, 'retries after 50 ms': true },
  scenario(retries) {
    const client = program({
      start(node: Node<Call | Answer>): Caller {
        for (let id = 0; id < CALLS; id += 1) node.after(id * 10 * MILLISECOND, 'call', id);
        return { answered: [], endMicros: 0 };
      },
      timers: {
        call({ answered }, node, id: number) {
          if (answered.includes(id)) return;
          node.send(node.find('server'), { type: 'call', id });
          if (retries) node.after('50ms', 'call', id);
        },
      },
      on: {
        answer({ answered }, { id }) {
          if (!answered.includes(id)) answered.push(id);
        },
      },
    });
    return { nodes: { server, client }, duration: '3s', network: { lossPpm: 50_000 } };
  },
  rows: { 'calls answered': answeredOf },
  lesson: 'Messages get lost, so the sender has to retry, and the receiver has to expect duplicates.',
};

export const latency: Demonstration<number> = {
  title: 'Fallacy 2: latency is zero',
  situation: `A client reads ${CALLS} values from a server that is 80 ms away.`,
  choice: 'the client asks for',
  variants: { 'one value at a time': 1, 'all values at once': CALLS },
  scenario(reads) {
    const client = program({
      start(node: Node<Call | Answer>): Caller {
        node.after(0, 'call');
        return { answered: [], endMicros: 0 };
      },
      timers: {
        call: ({ answered }, node) => node.send(node.find('server'), { type: 'call', id: answered.length, reads }),
      },
      on: {
        answer(state, { id }, _server, node) {
          for (let read = 0; read < reads; read += 1) state.answered.push(id + read);
          state.endMicros = node.clock.monotonic();
          if (state.answered.length < CALLS) node.after(0, 'call');
        },
      },
    });
    return {
      nodes: { server, client },
      duration: '30s',
      network: { delay: { kind: 'uniform', minMicros: 80 * MILLISECOND, maxMicros: 80 * MILLISECOND } },
    };
  },
  rows: { 'time to read all values': durationOf },
  lesson: "Bandwidth grows every year, but light doesn't get any faster. Batch your requests to save round trips.",
};

type Update = { readonly type: 'update'; readonly sentMicros: number; readonly data: string };

export const bandwidth: Demonstration<number> = {
  title: 'Fallacy 3: bandwidth is infinite',
  situation: 'A server holds 20 kB of data and changes 100 bytes every 10 ms. The link to its replica carries 1 MB/s.',
  choice: 'the server sends',
  variants: { 'all data': 20_000, 'the change': 100 },
  scenario(bytes) {
    const primary = program({
      start: (node: Node<Update>) => void node.after(0, 'change'),
      timers: {
        change(_state, node) {
          node.send(node.find('replica'), {
            type: 'update',
            sentMicros: node.clock.monotonic(),
            data: 'x'.repeat(bytes),
          });
          node.after('10ms', 'change');
        },
      },
    });
    const replica = program({
      start: (_node: Node<Update>) => ({ lagMicros: 0 }),
      on: {
        update(state, { sentMicros }, _from, node) {
          state.lagMicros = node.clock.monotonic() - sentMicros;
        },
      },
    });
    return { nodes: { primary, replica }, duration: '5s', network: { bytesPerSecond: 1_000_000 } };
  },
  rows: {
    'replica lag after 5 s': ({ nodes }) => `${Math.round(nodes.replica.state.lagMicros / 1_000)} ms`,
  },
  lesson: "An overloaded link doesn't fail outright. Its queue grows, and everything arrives later and later.",
};

type Transfer = { readonly type: 'transfer'; readonly id: number; readonly amount: number };

export const secure: Demonstration<boolean> = {
  title: 'Fallacy 4: the network is secure',
  situation: 'A client makes ten transfers of 10 euros. An attacker records the messages and replays some of them.',
  choice: 'the bank',
  variants: { 'executes every message': false, 'ignores repeated ids': true },
  scenario(isNumbered) {
    const bank = program({
      start: (_node: Node<Transfer>) => ({ received: 0, executed: [] as number[] }),
      on: {
        transfer(state, { id, amount }) {
          if (isNumbered && state.executed.includes(id)) return;
          state.executed.push(id);
          state.received += amount;
        },
      },
    });
    const client = program({
      start(node: Node<Transfer>) {
        for (let id = 0; id < 10; id += 1) node.after(id * 50 * MILLISECOND, 'transfer', id);
      },
      timers: {
        transfer: (_state, node, id: number) => node.send(node.find('bank'), { type: 'transfer', id, amount: 10 }),
      },
    });
    return {
      nodes: { bank, client },
      duration: '3s',
      faults: [{ kind: 'duplication', ppm: 400_000, afterMicros: SECOND, at: 0 }],
    };
  },
  rows: { 'total transferred': ({ nodes }) => `${nodes.bank.state.received} euros` },
  lesson: "A replayed message is genuine, so a signature alone doesn't help. The receiver has to detect duplicates.",
};

export const topology: Demonstration<boolean> = {
  title: "Fallacy 5: the topology doesn't change",
  situation: `A client makes ${CALLS} calls in one second. Halfway through, the service moves to another server.`,
  choice: 'the client uses',
  variants: { 'a fixed address': false, 'a directory': true },
  scenario(looksUp) {
    type Message =
      | Call
      | Answer
      | { readonly type: 'look-up' }
      | { readonly type: 'address'; readonly address: NodeId };
    const activeServer = (node: Node): string => (node.clock.monotonic() < SECOND / 2 ? 'server1' : 'server2');
    const serving = program({
      start: (_node: Node<Message>) => ({}),
      on: {
        call(_state, { id }, from, node) {
          if (node.name === activeServer(node)) node.send(from, { type: 'answer', id });
        },
      },
    });
    const directory = program({
      start: (_node: Node<Message>) => ({}),
      on: {
        'look-up'(_state, _message, from, node) {
          const address = node.find(activeServer(node));
          node.send(from, { type: 'address', address });
        },
      },
    });
    const client = program({
      start(node: Node<Message>) {
        for (let id = 0; id < CALLS; id += 1) node.after(id * 10 * MILLISECOND, 'call', id);
        return { answered: [] as number[], address: node.find('server1') };
      },
      timers: {
        call({ address }, node, id: number) {
          node.send(address, { type: 'call', id });
          if (looksUp && id % 10 === 0) node.send(node.find('directory'), { type: 'look-up' });
        },
      },
      on: {
        answer: ({ answered }, { id }) => void answered.push(id),
        address(state, { address }) {
          state.address = address;
        },
      },
    });
    return { nodes: { server: [2, serving], directory, client }, duration: '2s' };
  },
  rows: { 'calls answered': answeredOf },
  lesson: 'Servers move, so addresses go stale. A client that looks the address up regularly loses only a few calls.',
};

export const administrator: Demonstration<boolean> = {
  title: 'Fallacy 6: there is one administrator',
  situation:
    'One administrator makes server 1 the primary. Another later switches to server 2, but nobody tells client 1.',
  choice: 'a server',
  variants: { 'accepts all writes': false, 'refuses old configurations': true },
  scenario(isChecked) {
    type Message =
      | { readonly type: 'configure'; readonly version: number }
      | { readonly type: 'write'; readonly version: number };
    const writable = program({
      start: (_node: Node<Message>) => ({ version: 1, writes: 0 }),
      on: {
        configure(state, { version }) {
          state.version = version;
        },
        write(state, { version }) {
          if (!isChecked || version === state.version) state.writes += 1;
        },
      },
    });
    const administrators = program({
      start: (node: Node<Message>) => void node.after('100ms', 'configure'),
      timers: { configure: (_state, node) => node.send(node.group('server'), { type: 'configure', version: 2 }) },
    });
    const client = program({
      start: (node: Node<Message>) => void node.after('200ms', 'write'),
      timers: {
        write(_state, node) {
          const version = node.name === 'client1' ? 1 : 2;
          node.send(node.find(`server${version}`), { type: 'write', version });
          node.after('20ms', 'write');
        },
      },
    });
    return { nodes: { server: [2, writable], administrators, client: [2, client] }, duration: '1s' };
  },
  rows: {
    'writes on server 1': ({ nodes }) => `${nodes.server[0].state.writes}`,
    'writes on server 2': ({ nodes }) => `${nodes.server[1].state.writes}`,
  },
  lesson: 'After every change, two configurations coexist for a while. A version in each message tells them apart.',
};

export const transport: Demonstration<boolean> = {
  title: 'Fallacy 7: transport cost is zero',
  situation: 'One of 25 nodes has news for all the others.',
  choice: 'a node that hears the news',
  variants: { 'tells everyone': false, 'tells two others': true },
  scenario(isTree) {
    const member = program({
      start(node: Node<{ readonly type: 'news' }>) {
        if (node.id === 0) node.send(node.id, { type: 'news' });
        return { received: 0 };
      },
      on: {
        news(state, message, _from, node) {
          state.received += 1;
          if (state.received > 1) return;
          const children = [2 * node.id + 1, 2 * node.id + 2].filter((id) => id < 25);
          node.send(isTree ? children : node.peers, message);
        },
      },
    });
    return { nodes: { node: [25, member] }, duration: '1s' };
  },
  rows: {
    'nodes reached': ({ nodes }) => `${nodes.node.filter((each: any) => each.state.received > 0).length} of 25`,
    // Don't count the message that the first node sends to itself.
    messages: ({ nodes }) => `${nodes.node.reduce((sum: number, each: any) => sum + each.state.received, -1)}`,
  },
  lesson:
    'Every message takes time to encode, send and decode, and cloud providers charge for traffic. A tree needs far ' +
    'fewer messages, but has no redundant paths.',
};

export const homogeneous: Demonstration<number> = {
  title: 'Fallacy 8: the network is homogeneous',
  situation: 'A client writes to five servers. One of them is an old machine that takes 50 ms per message.',
  choice: 'a write waits for',
  variants: { 'all servers': 5, 'three servers': 3 },
  scenario(needed) {
    const client = program({
      start(node: Node<Call | Answer>) {
        node.after(0, 'write');
        return { id: 0, answers: 0 };
      },
      timers: {
        write(state, node) {
          state.id += 1;
          state.answers = 0;
          node.send(node.group('server'), { type: 'call', id: state.id });
        },
      },
      on: {
        answer(state, { id }, _server, node) {
          if (id !== state.id) return;
          state.answers += 1;
          if (state.answers === needed) node.after('10ms', 'write');
        },
      },
    });
    return {
      nodes: { server: [5, server], client },
      duration: '2s',
      faults: [{ kind: 'slow-node', nodes: ['server5'], handlerMicros: 50 * MILLISECOND, at: 0 }],
    };
  },
  rows: { 'writes in 2 s': ({ nodes }) => `${nodes.client.state.id - 1}` },
  lesson: 'If you wait for every server, the slowest one sets the pace.',
};
