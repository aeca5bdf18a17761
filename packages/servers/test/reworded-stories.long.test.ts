/** Stories select lines by facts, not by wording. These tests garble all wording and expect the same selection. */
import fs from 'node:fs';
import path from 'node:path';
import { defineScenario } from '@barksim/authoring';
import { RunModel, storyOf } from '@barksim/debugger';
import { nodeProcess } from '@barksim/services';
import {
  callFromEventLoop,
  SECOND,
  Timeline,
  type Fault,
  type PlacedNote,
  type Scenario,
  type TraceLine,
} from '@barksim/sim-core';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../../../testing/test-kit.ts';
import { postgresServer } from '../src/index.ts';
import { needPostgres } from './installed-servers.ts';

/** Spells each plain word backward. Identifiers such as `job7` or `jobs.json` stay, as they would in any wording. */
function garble(text: string): string {
  return text.replaceAll(/(?<![\w./-])[A-Za-z]+(?![\w/-]|\.\w)/g, (word) => word.split('').reverse().join(''));
}

function reword(line: TraceLine): TraceLine {
  if (line.fact?.type === 'placed-note') {
    const fact = { ...line.fact, text: garble((line.fact as PlacedNote).text) };
    return { ...line, data: '', fact };
  }
  if (line.kind === 'note') return { ...line, data: garble(line.data as string) };
  if (line.kind !== 'call' && line.kind !== 'own-exit') return line;
  const data = { ...(line.data as Record<string, unknown>) };
  // Other calls' titles come from the program itself, so they aren't garbled.
  for (const field of ['fault', 'reason', ...('file' in data ? ['title'] : [])])
    if (field in data) data[field] = garble(data[field] as string);
  return { ...line, data };
}

class RewordedTimeline extends Timeline {
  override worldAt(...[index, listen, activity]: Parameters<Timeline['worldAt']>): ReturnType<Timeline['worldAt']> {
    if (listen === undefined) return super.worldAt(index);
    const listenReworded: typeof listen = (world) => {
      const trace = listen(world);
      return (line) => trace(reword(line));
    };
    return super.worldAt(index, listenReworded, activity);
  }
}

type Nodes = Readonly<Record<string, string | ReturnType<typeof postgresServer>>>;

/** A node given as a string runs that string as its program. */
function scenarioOf(given: Nodes, faults: readonly Fault[] = []): Scenario {
  const folder = temporaryFolder('reworded-');
  const nodes = Object.entries(given).map(([name, node]) => {
    if (typeof node !== 'string') return [name, node];
    fs.writeFileSync(path.join(folder, `${name}.mjs`), node);
    return [name, nodeProcess(path.join(folder, `${name}.mjs`), 'db' in given ? { waitFor: ['db:5432'] } : {})];
  });
  const plain = defineScenario({ name: 'story', nodes: Object.fromEntries(nodes), faults: [] });
  return { ...plain, draw: (...args) => ({ ...plain.draw(...args), faults }) };
}

/** Returns the story, and expects that the reworded run shows the same events, calls and faults. */
async function storyInAnyWords(scenario: Scenario): Promise<string> {
  const [usual, reworded] = await callFromEventLoop(() => {
    const timeline = new RewordedTimeline(scenario, '1', {});
    const violation = { ...timeline.violation!, seen: garble(timeline.violation!.seen) };
    const models = [new RunModel(new Timeline(scenario, '1', {})), new RunModel(timeline, violation)];
    return models.map((model) => storyOf(model).lines);
  });
  const choiceOf = (lines: typeof usual) => lines!.map(({ text: _text, parts: _parts, ...choice }) => choice);
  expect(choiceOf(reworded)).toEqual(choiceOf(usual));
  return usual!.map(({ text }) => text).join('\n');
}

/** Enough other calls that the story has to choose. */
const NOISE = `for (let n = 100; n < 115; n += 1) await fetch('http://app/users/' + n).catch(() => {});`;
const sleep = (millis: number): string => `await new Promise((resolve) => setTimeout(resolve, ${millis}));`;

it('shows a lost write, the call that made it, the fault and the restart', async () => {
  const app = `import fs from 'node:fs'; import http from 'node:http';
    http.createServer(({ method, url }, response) => {
      if (method === 'PUT') fs.writeFileSync('jobs.json', url);
      response.end(url === '/jobs' && fs.existsSync('jobs.json') ? fs.readFileSync('jobs.json') : '');
    }).listen(80);`;
  const client = `${NOISE} await fetch('http://app/jobs/job7', { method: 'PUT' }); ${sleep(4_000)} ${NOISE}
    if ((await (await fetch('http://app/jobs')).text()) === '') throw new Error('job7 is lost');`;
  const crash: Fault = { kind: 'crash', nodes: [0], at: 2 * SECOND, until: 3 * SECOND };
  const story = await storyInAnyWords(scenarioOf({ app, client }, [crash]));
  expect(story).toMatch(/app: write jobs.json.*app loses power.*unsynced writes: jobs.json had.*app restarts/s);
});

it('shows the call that a fault targets, and an exit', async () => {
  const app = `import http from 'node:http';
    http.createServer(({ url }, response) => (url === '/stop' ? process.exit(0) : response.end())).listen(80);`;
  const client = `${NOISE} await fetch('http://app/pay', { method: 'POST' }).catch(() => {}); ${NOISE}
    await fetch('http://app/stop').catch(() => {}); throw new Error('wrong');`;
  const fault: Fault = { kind: 'call-fault', nodes: [1], at: 0, call: 'POST app/pay', action: 'lose-reply' };
  const story = await storyInAnyWords(scenarioOf({ app, client }, [fault]));
  expect(story).toMatch(/Fault: client sends POST app\/pay.*client calls app: POST \/pay.*app exits with code 0/s);
});

it('shows the request that a built-in rule is about, and what its node holds', async () => {
  const app = `import http from 'node:http';
    http.createServer(({ url }, response) => url === '/rates' || response.end()).listen(80);`;
  const client = `${sleep(100)} fetch('http://app/rates').catch(() => {}); ${NOISE}`;
  expect(await storyInAnyWords(scenarioOf({ app, client }))).toMatch(/GET \/rates.*no reply.*app is left with/s);
});

it('shows the transactions in a race, with the lines of their statements', async (context) => {
  needPostgres(context);
  const sqlClient = new URL('postgres/sql-client.ts', import.meta.url);
  const withdraw = 'update account set balance = balance - 60 where id = 1';
  const app = `import { ask, connect, sleep } from ${JSON.stringify(sqlClient.href)};
    const a = await connect();
    const b = await connect();
    for (let n = 0; n < 10; n += 1) for (const sql of ['begin', 'select 1', 'commit']) await ask(a, sql);
    await ask(b, 'begin'); await ask(b, '${withdraw}'); await ask(a, 'begin');
    await Promise.all([ask(a, '${withdraw}'), sleep(100).then(() => ask(b, 'commit'))]);
    await ask(a, 'commit');`;
  const db = postgresServer({
    sql: path.relative('.', path.join(import.meta.dirname, 'postgres/schema.sql')),
    always: { 'no debt': 'select balance from account where balance < 0' },
  });
  const story = await storyInAnyWords(scenarioOf({ db, app }));
  expect(new Set(story.match(/transaction \d+/g))).toEqual(new Set(['transaction 11', 'transaction 12']));
  expect(story).toMatch(/transaction 12 from app waits for a lock held by transaction 11 from app: update .*:\d+\)/);
});

it('trims long transactions to their shared rows, the checked tables and the relevant columns', async (context) => {
  needPostgres(context);
  const sqlClient = new URL('postgres/sql-client.ts', import.meta.url);
  const app = `import { ask, connect } from ${JSON.stringify(sqlClient.href)};
    const sessions = [await connect(), await connect()];
    await ask(sessions[0], \`create table sale (n int); create table cart (id int, n int); create table stock as
      select repeat('x', 50) as title, repeat('y', 50) as notes, 9 as amount, generate_series(1, 2) as id\`);
    const each = async (sqlOf) => { for (const [id, session] of sessions.entries()) await ask(session, sqlOf(id)); };
    const noise = async () => { for (let n = 0; n < 6; n += 1) \
      await each((id) => 'update cart set n = 1 where id = ' + id); };
    await each(() => 'begin');
    await noise();
    for (const id of [1, 1, 2]) await each(() => 'select * from stock where id = ' + id);
    await each(() => 'insert into sale values (1)');
    await noise();
    for (const session of sessions)
      for (const sql of ['update stock set amount = 8 where id = 1', 'commit']) await ask(session, sql);`;
  const db = postgresServer({ always: { 'one sale': 'select count(*) from sale having count(*) > 1' } });
  const story = await storyInAnyWords(scenarioOf({ db, app }));
  expect(story.match(/(?<=transaction 3 from app: ).*(?= \(\S+:\d+\))/g)).toEqual([
    'begin',
    'select * from stock where id = 1 -> (amount 9, id 1, …)',
    'insert into sale values (1) -> 1 row',
    'update stock set amount = 8 where id = 1 -> 1 row',
    'commit',
  ]);
});
