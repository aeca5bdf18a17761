import { once } from 'node:events';
import http2 from 'node:http2';
import net from 'node:net';
import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { nodeProcess, stub, type StepContext } from '@barksim/services';
import type { Fault } from '@barksim/sim-core';

type Workload = Record<string, (context: StepContext) => unknown>;
type Waiver = `${'steps' | 'writes'}/succeed:${string}`;

const board = (name: string, workload: Workload, env: Record<string, string> = {}, disable: Waiver[] = []) =>
  defineScenario({
    name,
    nodes: { board: nodeProcess('test/services/steps/board.mjs', { env }) },
    faults: [],
    test: { steps: 4 },
    rules: { disable },
    workload,
  });

const withStub = (name: string, env: Record<string, string>, faults: Fault[]) =>
  defineScenario({
    name,
    nodes: {
      board: nodeProcess('test/services/steps/board.mjs', { env }),
      auth: stub('test/services/steps/board.mjs'),
    },
    faults,
    workload: { verify: () => post('/verify') },
  });

const post = (route: string, headers = {}) =>
  fetch(`http://board${route}`, { method: 'POST', headers, body: 'text=hello' });
const read = () => fetch('http://board/notes');
const write = () => post('/notes', { authorization: 'ann' });
const search = () => post('/search');
const intrude = () => post('/notes');
const submit = () => post('/form', { cookie: 'ann' });
const SQLITE = { SQLITE: path.resolve('../processes/node_modules/better-sqlite3') };

async function call(): Promise<void> {
  const session = http2.connect('http://board:81');
  await once(session.request({ ':method': 'POST', ':path': '/Notes/Put' }).resume().end(), 'end');
  session.close();
}

export const empty = board('empty', { write, async rest() {} });
export const loggedOut = board('logged-out', { submit: () => post('/form') }, SQLITE);
export const loggedOutWithLog = board('logged-out-with-log', { submit: () => post('/form') }, { LOG: 'access.log' });
export const lockedOut = board('locked-out', { write: () => post('/login').then(intrude) }, SQLITE);
export const graphQl = board('graph-ql', { write: () => post('/graphql') });
export const grpc = board('grpc', { call });
export const limited = board('limited', { write }, { BURST: '1' });
export const unchanged = board('unchanged', { read, search }, SQLITE);
export const mixed = board('mixed', { use: ({ id }) => (id === 'id1' ? intrude() : read()), search });
export const dropped = board('dropped', { write, drop: () => post('/drop').catch(() => {}) });
export const onlyStub = withStub('only-stub', SQLITE, []);

export const lastingOutage = withStub('lasting-outage', {}, [
  { kind: 'refused-connections', nodes: ['auth'], at: 3e6 },
]);
export const onlySession = board('only-session', { submit: () => post('/form') }, { ...SQLITE, SESSIONS: 'yes' });
export const formInDatabase = board('form-in-database', { submit }, SQLITE);
export const formInFile = board('form-in-file', { submit, search }, { FILE: 'notes', LOG: 'access.log' });
export const guarded = board('guarded', { write, intrude });
export const waived = board('waived', { search, intrude }, {}, ['steps/succeed:intrude']);
export const throttled = board('throttled', { write }, { BURST: '1', WINDOW_MILLIS: '60000' });
export const listening = board('listening', {
  write,
  listen: () => once(net.connect(81, 'board').resume().end(), 'close'),
});
export const reading = board('reading', { read });
export const searching = board('searching', { write, search }, SQLITE);
export const declared = board('declared', { write, search }, SQLITE, ['writes/succeed:search']);
