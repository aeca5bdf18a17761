import fs from 'node:fs';
import path from 'node:path';
import type { Locator, Page } from 'playwright-core';
import { readFailureFile } from '@barksim/fuzzer';
import { afterAll, beforeEach, describe, expect, it, type TestContext } from 'vitest';
import { temporaryFolder, workingDirectory, writeProject } from '../../../../../test-kit.ts';
import { formatFailure, type Failure, type Focus } from '@barksim/sim-core';
import { COUNTER } from '../../support/counter-template.ts';
import { closeBrowser, openPage, readContent } from '../../support/open-page.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';
import { saveFailure } from '../../support/tiny-project.ts';

/** Mail servers accept a page of this size. */
const MAX_BYTES = 500_000;

const WHAT_IF_LOST = { name: 'this message had been lost' };

afterAll(closeBrowser);

/** Runs a campaign that finds a failure. Returns the paths of its page and its file, which outlast the test. */
async function findFailure(command: string): Promise<{ page: string; file: string }> {
  const out = temporaryFolder('failures ');
  const { status, stderr } = await barksim([...command.split(' '), '--bail', '--out', out]);
  expect(stderr).not.toContain('barksim:');
  expect(status).toBe(1);
  const file = path.join(out, fs.readdirSync(out).find((name) => name.endsWith('.small.json')) as string);
  return { page: file.replace('.small.json', '.html'), file };
}

describe('the page of a failure', () => {
  let file: string;
  let failure: Failure;

  beforeEach(async () => {
    writeProject({ 'counter.sim.ts': COUNTER });
    if (file !== undefined) return;
    const found = await findFailure('fuzz counter.sim.ts --bug answers-before-saving');
    file = found.page;
    failure = readFailureFile(found.file);
  });

  async function openRun(context: TestContext): Promise<Page> {
    const page = await openPage(context, file);
    await page.getByRole('listbox', { name: 'Events' }).waitFor();
    return page;
  }

  it('is small enough for mail', () => {
    expect(fs.statSync(file).size).toBeLessThan(MAX_BYTES);
  });

  it('tells the story without scripts', async (context) => {
    const page = await openPage(context, file, { javaScriptEnabled: false });
    const text = await page.locator('body').innerText();
    for (const line of failure.story!.lines) expect(text).toContain(line.text);
    expect(text).toContain(failure.violation.seen);
  });

  it('runs the failure again in the browser, without a network, and tells the same story', async (context) => {
    const page = await openRun(context);
    const text = await page.getByRole('listbox').innerText();
    for (const line of failure.story!.lines) expect(text).toContain(line.text);
    expect(text).toContain(`Violation: ${failure.violation.seen}`);
    expect(await page.getByRole('tab').count(), 'panes of a service').toBe(0);
  });

  it('shows causes and states, and finds events, with the keyboard alone', async (context) => {
    const page = await openRun(context);
    const selected = page.getByRole('option', { selected: true });
    const violating = `event-${failure.violation.eventIndex}`;
    expect(await selected.getAttribute('id')).toBe(`event-${failure.story!.focus!.eventIndex}`);
    await page.keyboard.press('v');
    await page.keyboard.press('ArrowLeft');
    expect(await selected.getAttribute('id')).not.toBe(violating);
    await page.getByRole('heading', { name: 'State of server' }).waitFor();
    await page.keyboard.press('v');
    expect(await selected.getAttribute('id')).toBe(violating);
    await page.keyboard.press('/');
    await page.keyboard.type('restarts');
    await page.locator('.event').nth(1).waitFor({ state: 'detached' });
    expect(await page.locator('.event').allInnerTexts()).toEqual([expect.stringContaining('restarts')]);
  });

  it('runs the failure again without a message', async (context) => {
    const page = await openRun(context);
    await page.keyboard.press('v');
    await page.getByRole('button', WHAT_IF_LOST).click();
    await page
      .getByRole('status')
      .filter({ hasText: /^Without .* to .*: / })
      .waitFor();
    expect(await page.getByRole('group', { name: 'Run' }).getByRole('button').count()).toBe(3);
  });

  it('saves a changed run that also fails', async (context) => {
    const page = await openRun(context);
    await page.keyboard.press('v');
    await page.getByRole('button', { name: 'had crashed here' }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as a failure file' }).click();
    const saved = path.join(workingDirectory(), 'branch.json');
    await (await download).saveAs(saved);
    expect(readFailureFile(saved).violation.property).toBe(failure.violation.property);
    expect(await barksim(['replay', 'branch.json'])).toMatchObject({ status: 1 });
  });
});

describe('a page whose run differs from its file', () => {
  it('says so, and shows the saved story', async (context) => {
    const found = await saveFailure(['raft/swarm', '--bug', 'E1']);
    const shrunk = parsed(await barksim(['shrink', found, '--max-events', '20000', '--json']));
    const file = path.join(workingDirectory(), shrunk.file);
    const failure = readFailureFile(file);
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace(failure.fingerprint, '0123456789abcdef'));
    expect(await barksim(['view', file])).toMatchObject({ status: 0 });
    const page = await openPage(context, file.replace('.small.json', '.html'));
    expect(await page.getByRole('alert').innerText()).toContain(`gave the fingerprint ${failure.fingerprint}`);
    const text = await page.locator('body').innerText();
    for (const told of [failure.violation.seen, ...failure.story!.lines.map((line) => line.text)])
      expect(text).toContain(told);
    expect(await page.getByRole('searchbox').count(), 'controls without a run').toBe(0);
    await page.getByRole('button', { name: 'Run as found' }).click();
    await page.getByRole('listbox', { name: 'Events' }).waitFor();
    expect(await page.getByRole('alert').count()).toBe(0);
  });
});

const HOSTILE = '</script><img src=x onerror=alert(1)>';
const SECRETS = { variable: 'sk-live-4f9a81', literal: 'hunter2-in-code' };

/** A store that replies before its file is durable, and a client that misses its note after a power loss. */
const NOTES = {
  'store.mjs': `import fs from 'node:fs';
import http from 'node:http';
import { json } from 'node:stream/consumers';
const adminPassword = '${SECRETS.literal}';
if (!fs.existsSync('notes.txt')) {
  const file = fs.openSync('notes.txt', 'w');
  fs.writeSync(file, '.'.repeat(1_000) + 'first note;');
  fs.fsyncSync(file);
  fs.fsyncSync(fs.openSync('.', 'r'));
}
console.log('store is ready');
http.createServer(async (request, response) => {
  if (request.method === 'POST') fs.appendFileSync('notes.txt', (await json(request)).text);
  response.setHeader('connection', 'close').end(fs.readFileSync('notes.txt'));
}).listen(80);`,
  'client.mjs': `import { setTimeout as sleep } from 'node:timers/promises';
import { expose } from 'barksim/inside';
const notes = { missing: [] };
expose('notes', () => notes);
await sleep(500);
const body = JSON.stringify({ text: 'buy milk', author: 'zebra', markup: '${HOSTILE}' });
await fetch('http://store/notes', { method: 'POST', body, headers: { authorization: process.env.API_TOKEN } });
console.log('saved with ${SECRETS.variable} ${HOSTILE}');
await sleep(2000);
const load = () => fetch('http://store/notes');
const response = await load();
if (!(await response.text()).includes('milk')) notes.missing.push('milk');`,
  'notes.sim.mjs': `import { always, defineScenario, nodeProcess } from 'barksim';
export default defineScenario({
  name: 'notes',
  nodes: {
    store: nodeProcess('./store.mjs'),
    client: nodeProcess('./client.mjs', { env: { API_TOKEN: '${SECRETS.variable}' } }),
  },
  faults: [{ kind: 'crash', nodes: ['store'], at: 1_000_000, until: 1_500_000 }],
  checks: [always('no note is missing', ({ client }) => client.state.exposed.notes?.missing[0] ?? true)],
});`,
};

describe('the page of a failure of Node.js processes', () => {
  let file: string;
  let shared: Page | undefined;
  let focus: Focus;
  let rival: Focus;

  beforeEach(async () => {
    if (file !== undefined) return;
    writeProject(NOTES);
    const found = await findFailure('fuzz notes.sim.mjs');
    const failure = readFailureFile(found.file);
    const eventOf = (words: string): number =>
      failure.story!.lines.find(({ text }) => text.includes(words))!.eventIndex;
    // The page has to follow its file, whatever the story would choose today.
    focus = { eventIndex: eventOf('Fault'), node: 'store', place: { file: 'store.mjs', line: 13 } };
    rival = { eventIndex: eventOf('POST /notes'), node: 'client', place: { file: 'client.mjs', line: 7 } };
    fs.writeFileSync(found.file, formatFailure({ ...failure, story: { ...failure.story!, focus, rival } }));
    expect(await barksim(['view', found.file])).toMatchObject({ status: 0 });
    file = found.page;
  });

  /** Returns the page at its focus and without a search, with this pane. */
  async function openPane(context: TestContext, name: string): Promise<{ page: Page; pane: Locator }> {
    const page = (shared ??= await openPage(context, file));
    await page.getByRole('searchbox').fill('');
    await page.getByRole('tab', { name }).click();
    await page.keyboard.press('c');
    return { page, pane: page.getByRole('tabpanel', { name }) };
  }

  const selectedEvent = (page: Page): Promise<string | null> =>
    page.getByRole('option', { selected: true }).locator('b').textContent();

  it('opens at the focus of its file, with the line of code, and cannot change the run', async (context) => {
    shared = await openPage(context, file, { viewport: { width: 1_366, height: 768 } });
    expect(await selectedEvent(shared)).toBe(`#${focus.eventIndex}`);
    expect(await shared.getByRole('option', { selected: true }).innerText()).toContain('Look here store, store.mjs:13');
    expect(await shared.locator('aside .current').innerText()).toContain('appendFileSync');
    expect(await shared.getByRole('heading', { name: 'What if' }).count()).toBe(0);
    expect((await shared.getByRole('listbox').boundingBox())!.height).toBeGreaterThan(768 / 2);
  });

  it('marks the rival too, with its own line', async (context) => {
    const { page } = await openPane(context, 'Requests');
    await page.getByRole('button', { name: `The other read #${rival.eventIndex}` }).click();
    expect(await page.getByRole('option', { selected: true }).innerText()).toContain(
      'The other read client, client.mjs:7',
    );
    expect(await page.locator('aside .current').innerText()).toContain("method: 'POST'");
  });

  it('lists requests with their status and duration, and formats the body of the selected one', async (context) => {
    const { page, pane } = await openPane(context, 'Requests');
    const row = pane.getByRole('row', { name: 'POST /notes' });
    expect(await row.innerText()).toMatch(/client → store\s+POST \/notes\s+200 OK\s+\d+\.\d ms/);
    await row.click();
    expect(await selectedEvent(page)).toBe(await row.locator('b').textContent());
    const request = await page.getByRole('region', { name: 'Selected request' }).innerText();
    expect(request).toContain('{\n  "text": "buy milk",\n  "author": "zebra",');
    expect(request).toContain('first note;buy milk');
  });

  it('folds packets away', async (context) => {
    const { page, pane } = await openPane(context, 'Requests');
    await pane.getByRole('row', { name: 'GET /notes' }).click();
    const packets = /\b(syn|tcp|listening)\b/;
    expect(await page.locator('#app').innerText()).not.toMatch(packets);
    await page.getByText('Packets, connections and timers').click();
    expect(await page.locator('#app').innerText()).toMatch(packets);
  });

  it('steps from request to request with the keyboard', async (context) => {
    const { page, pane } = await openPane(context, 'Requests');
    await page.getByRole('searchbox').fill('/notes client');
    await page.getByRole('searchbox').blur();
    const selected = pane.getByRole('row', { selected: true });
    await page.keyboard.press('n');
    expect(await selected.innerText()).toContain('GET /notes');
    await page.keyboard.press('p');
    expect(await selected.innerText()).toContain('POST /notes');
  });

  it('has a console for each process, whose lines lead to their source', async (context) => {
    const { page, pane } = await openPane(context, 'Console');
    expect(await pane.innerText()).toContain('store is ready');
    await pane.getByRole('button', { name: 'client' }).click();
    expect(await pane.innerText()).not.toContain('store is ready');
    await pane.getByRole('row', { name: 'saved with' }).click();
    await page.getByRole('button', { name: 'client.mjs:8' }).click();
    await page.getByRole('tabpanel', { name: 'Source' }).locator('.current', { hasText: 'console.log' }).waitFor();
  });

  it('leads from a line of the source to its request, and on to the line that made the call', async (context) => {
    const { page, pane } = await openPane(context, 'Source');
    await pane.getByRole('button', { name: 'client.mjs' }).click();
    await pane.getByRole('button', { name: '11', exact: true }).click();
    expect(await page.getByRole('region', { name: 'Selected request' }).innerText()).toContain('GET /notes');
    await page.getByRole('group', { name: 'Callers' }).getByRole('button').first().click();
    await pane.locator('.current', { hasText: 'const load' }).waitFor();
  });

  it('shows a file before and after the crash, and marks what was lost', async (context) => {
    const { pane } = await openPane(context, 'Files');
    const side = (name: string): Locator => pane.getByRole('figure', { name, exact: true }).locator('pre');
    expect(await side('Before').innerText()).toMatch(/^811 unchanged characters\n…\.{189}first note;buy milk$/);
    expect(await side('Before').locator('del').innerText()).toBe('buy milk');
    await side('After').getByRole('button').click();
    expect(await side('After').innerText()).toMatch(/^\.{1000}first note;$/);
  });

  it('shows the values that are exposed at the violation', async (context) => {
    const { pane } = await openPane(context, 'Values');
    expect(await pane.getByRole('figure').innerText()).toMatch(/client notes\s+\{"missing": \["milk"\]\}/);
  });

  it('finds a word in a body, and counts the matches of each pane', async (context) => {
    const { page } = await openPane(context, 'Values');
    await page.getByRole('searchbox').fill('ZEBRA');
    const tabs = await page.getByRole('tab').allTextContents();
    expect(tabs).toEqual(['Requests 1', 'Console 0', 'Source 1', 'Files 0', 'Values 0']);
    const row = page.getByRole('row', { name: 'POST /notes' });
    expect(await page.locator('.event b').first().textContent()).toBe(await row.locator('b').textContent());
    await row.click();
    expect(await page.getByRole('region', { name: 'Selected request' }).locator('mark').innerText()).toBe('zebra');
  });

  it('has no column for transactions, because the run has none', async (context) => {
    const { pane } = await openPane(context, 'Requests');
    expect(await pane.locator('th').allTextContents()).toEqual(['Event', 'Nodes', 'Request', 'Status', 'Duration']);
  });

  it('opens although its address names no event', async (context) => {
    const { page } = await openPane(context, 'Requests');
    await page.evaluate("location.hash = 'event=none'");
    await page.reload();
    expect(await page.getByRole('listbox').getByRole('option', { selected: true }).innerText()).toContain('Fault');
  });

  it('shows markup as text', async (context) => {
    for (const name of ['Requests', 'Console', 'Source']) {
      const { page, pane } = await openPane(context, name);
      await page.getByRole('searchbox').fill('onerror');
      await pane.locator('[aria-selected], code').first().click();
      expect(await page.locator('#app').innerText()).toContain(HOSTILE);
      expect(await page.locator('img').count()).toBe(0);
    }
  });

  it('contains the code that the run names, but no credentials', () => {
    const html = fs.readFileSync(file, 'utf8');
    const content = readContent(file);
    expect(content).toContain("const adminPassword = '***");
    expect(content).not.toContain('defineScenario');
    for (const secret of Object.values(SECRETS)) expect(html + content).not.toContain(secret);
  });
});
