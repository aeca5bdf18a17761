import fs from 'node:fs';
import type { Focus } from '@barksim/sim-core';
import type { Locator, Page } from 'playwright-core';
import { afterAll, beforeEach, describe, expect, it, type TestContext } from 'vitest';
import { linkPackages, writeProject } from '../../../testing/test-kit.ts';
import { closeBrowser, openPage, readContent } from './support/open-page.ts';
import { failureOfSeed, writePage } from './support/write-page.ts';

afterAll(closeBrowser);

const HOSTILE = '</script><img src=x onerror=alert(1)>';
const SECRETS = { variable: 'sk-live-4f9a81', literal: 'hunter2-in-code' };

/** A store that replies before its file is durable, and a client that finds its note missing after a power loss. */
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
  'notes.sim.mjs': `import { always, defineScenario } from '@barksim/authoring';
import { nodeProcess } from '@barksim/services';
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

describe('the failure page for Node.js processes', () => {
  let file: string;
  let shared: Page | undefined;
  let focus: Focus;

  beforeEach(async () => {
    if (file !== undefined) return;
    writeProject(NOTES);
    linkPackages(['@barksim']);
    const failure = await failureOfSeed('notes.sim.mjs', '0');
    const eventOf = (words: string): number =>
      failure.story!.lines.find(({ text }) => text.includes(words))!.eventIndex;
    // The page must use the focus from the failure file, even if a freshly computed story would choose another.
    focus = { eventIndex: eventOf('Fault'), node: 'store', place: { file: 'store.mjs', line: 13 } };
    file = await writePage('notes.sim.mjs', { ...failure, story: { ...failure.story!, focus } });
  });

  /** Resets the page to its focus, clears the search, and opens the given pane. */
  async function openPane(context: TestContext, name: string): Promise<{ page: Page; pane: Locator }> {
    const page = (shared ??= await openPage(context, file));
    await page.getByRole('searchbox').fill('');
    await page.getByRole('tab', { name }).click();
    await page.keyboard.press('c');
    return { page, pane: page.getByRole('tabpanel', { name }) };
  }

  const selectedEvent = (page: Page): Promise<string | null> =>
    page.getByRole('option', { selected: true }).locator('b').textContent();

  it('opens at the saved focus, shows its source line, and offers no what-if changes', async (context) => {
    shared = await openPage(context, file, { viewport: { width: 1_366, height: 768 } });
    expect(await selectedEvent(shared)).toBe(`#${focus.eventIndex}`);
    expect(await shared.getByRole('option', { selected: true }).innerText()).toContain('Look here');
    expect(await shared.locator('aside .current').innerText()).toContain('appendFileSync');
    expect(await shared.getByRole('heading', { name: 'What if' }).count()).toBe(0);
    expect((await shared.getByRole('listbox').boundingBox())!.height).toBeGreaterThan(768 / 2);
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

  it('collapses packet details', async (context) => {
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

  it('has a per-process console whose lines link to their source', async (context) => {
    const { page, pane } = await openPane(context, 'Console');
    expect(await pane.innerText()).toContain('store is ready');
    await pane.getByRole('button', { name: 'client' }).click();
    expect(await pane.innerText()).not.toContain('store is ready');
    await pane.getByRole('row', { name: 'saved with' }).click();
    await page.getByRole('button', { name: 'client.mjs:8' }).click();
    await page.getByRole('tabpanel', { name: 'Source' }).locator('.current', { hasText: 'console.log' }).waitFor();
  });

  it('links a source line to its request, and the request to its call site', async (context) => {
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

  it('finds a word in a body, and counts the matches in each pane', async (context) => {
    const { page } = await openPane(context, 'Values');
    await page.getByRole('searchbox').fill('ZEBRA');
    const tabs = await page.getByRole('tab').allTextContents();
    expect(tabs).toEqual(['Requests 1', 'Console 0', 'Source 1', 'Files 0', 'Values 0']);
    const row = page.getByRole('row', { name: 'POST /notes' });
    expect(await page.locator('.event b').first().textContent()).toBe(await row.locator('b').textContent());
    await row.click();
    expect(await page.getByRole('region', { name: 'Selected request' }).locator('mark').innerText()).toBe('zebra');
  });

  it('omits the transaction column if the run has no transactions', async (context) => {
    const { pane } = await openPane(context, 'Requests');
    expect(await pane.locator('th').allTextContents()).toEqual(['Event', 'Nodes', 'Request', 'Status', 'Duration']);
  });

  it('opens even if the URL has no valid event', async (context) => {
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

  it('embeds the source files that the run refers to, but no credentials', () => {
    const html = fs.readFileSync(file, 'utf8');
    const content = readContent(file);
    expect(content).toContain("const adminPassword = '***");
    expect(content).not.toContain('defineScenario');
    for (const secret of Object.values(SECRETS)) expect(html + content).not.toContain(secret);
  });
});
