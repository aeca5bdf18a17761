/**
 * A replicated counter in which every increment returns a unique value. It stays available as long as a majority of the
 * servers is running. The algorithm is CASPaxos (Rystsov, 2018): each increment is one round, led by the server that
 * received the request.
 */
import { closeSync, existsSync, fsyncSync, openSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';

interface State {
  /** The latest round in which this server has voted. */
  round: number;
  value: number;
  /** The round in which the value was stored. */
  storedIn: number;
}

const servers = process.env['SERVERS']!.split(',');
const majority = Math.floor(servers.length / 2) + 1;

let state: State = { round: 0, value: 0, storedIn: 0 };
if (existsSync('state.json')) state = JSON.parse(readFileSync('state.json', 'utf8')) as State;
/** The latest round that this server has seen in a reply. */
let latestRound = 0;

/** Makes the state durable. */
function save(next: State): void {
  state = next;
  writeFileSync('state.tmp', JSON.stringify(state), { flush: true });
  renameSync('state.tmp', 'state.json');
  const directory = openSync('.', 'r');
  try {
    fsyncSync(directory);
  } finally {
    closeSync(directory);
  }
}

/** Grants a vote only if the round is later than any this server has voted in. */
function vote(round: number): boolean {
  if (round <= state.round) return false;
  save({ ...state, round });
  return true;
}

function store(round: number, value: number): boolean {
  if (round < state.round) return false;
  save({ round, value, storedIn: round });
  return true;
}

/** Sends a request to all servers and returns the states of those that accept it. Throws without a majority. */
async function askMajority(path: string): Promise<State[]> {
  const agreed: State[] = [];
  const ask = async (server: string): Promise<void> => {
    const response = await fetch(`http://${server}/${path}`, { method: 'POST', signal: AbortSignal.timeout(500) });
    const answer = (await response.json()) as State;
    latestRound = Math.max(latestRound, answer.round);
    if (response.ok) agreed.push(answer);
    if (agreed.length < majority) throw new Error('no majority yet');
  };
  await Promise.any(servers.map(ask));
  return agreed;
}

const latestOf = (states: State[]): State =>
  states.reduce((left, right) => (left.storedIn > right.storedIn ? left : right));

/** Runs one round. It starts from the voters' latest value, which may be newer than this server's. */
async function increment(): Promise<number> {
  const round = Math.max(latestRound, state.round) + 1;
  const votes = await askMajority(`vote/${round}`);
  const value = latestOf(votes).value + 1;
  await askMajority(`store/${round}/${value}`);
  return value;
}

async function handle({ url }: IncomingMessage, response: ServerResponse): Promise<void> {
  const [, action, round, value] = url!.split('/');
  try {
    if (action === 'increment') {
      response.end(String(await increment()));
      return;
    }
    const agrees = action === 'vote' ? vote(Number(round)) : store(Number(round), Number(value));
    response.writeHead(agrees ? 200 : 409).end(JSON.stringify(state));
  } catch (error) {
    response.writeHead(503).end(String(error));
  }
}

const httpServer = createServer((request, response) => void handle(request, response)).listen(80);
process.on('SIGTERM', () => httpServer.close(() => process.exit()));
