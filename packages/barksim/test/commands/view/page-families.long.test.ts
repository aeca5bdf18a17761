/** Checks that for each family of scenarios, the page agrees with the terminal report and opens at the same event. */
import fs from 'node:fs';
import path from 'node:path';
import { readFailureFile } from '@barksim/fuzzer';
import { incidents, scenarios } from '@barksim/scenarios';
import type { Page } from 'playwright-core';
import { afterAll, expect, it } from 'vitest';
import { searchSeeds, workingDirectory } from '../../../../../testing/test-kit.ts';
import { COUNTER } from '../../support/counter-template.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { closeBrowser, openPage } from '../../../../view/test/support/open-page.ts';
import { barksim, failureFilesIn } from '../../support/run-barksim.ts';

afterAll(closeBrowser);

const LAPTOP = { viewport: { width: 1_366, height: 768 } };

const FILES = {
  'counter.sim.ts': COUNTER,
  'stock.sim.mjs': `import { always, defineScenario } from 'barksim';
import { raftServers } from 'barksim/raft';
const servers = raftServers({
  initial: { stock: 2 },
  apply: { sell: (state) => (state.stock -= 1) },
});
export default defineScenario({
  name: 'stock',
  nodes: { server: [3, servers], client: [1, servers.clients(() => ({ type: 'sell' }))] },
  checks: [
    servers.kit,
    always('nothing is oversold', ({ server }) => server.every(({ state }) => state.machine.stock >= 0)),
  ],
});`,
  'crash.mjs': `setTimeout(() => JSON.parse('{'), 10);`,
  'clock.mjs': 'setInterval(() => {}, 500);',
  'visits.mjs': `import fs from 'node:fs/promises';
import http from 'node:http';
await fs.writeFile('count', '0');
http.createServer(async (request, response) => {
  const count = await fs.readFile('count', 'utf8');
  if (request.method === 'POST') await fs.writeFile('count', String(Number(count) + 2));
  response.end(count);
}).listen(80);`,
  'crash.sim.mjs': `import { defineScenario, nodeProcess } from 'barksim';
const nodes = { app: nodeProcess('./crash.mjs'), clock: nodeProcess('./clock.mjs') };
export default defineScenario({ name: 'crash', nodes });`,
  'visits.sim.mjs': `import assert from 'node:assert/strict';
import { defineScenario, nodeProcess } from 'barksim';
let visits = 0;
export default defineScenario({
  name: 'visits',
  nodes: { site: nodeProcess('./visits.mjs') },
  test: { steps: 2 },
  recoversWithin: '2s',
  workload: {
    async visit() {
      if ((await fetch('http://site', { method: 'POST' })).ok) visits += 1;
    },
  },
  async finalCheck() {
    assert.equal(Number(await (await fetch('http://site')).text()), visits, 'the count of visits is wrong');
  },
});`,
};

const incident = incidents[0]!;

/** The `run` arguments that produce a failure in each family. Without `--seed`, the test searches for one. */
const FAMILIES = {
  raft: 'raft/swarm --bug E1',
  barkfs: 'barkfs/swarm --bug S1',
  incident: `${incident.scenario.name} --bug ${incident.bug}`,
  'state machine': 'counter.sim.ts --bug answers-before-saving',
  raftServers: 'stock.sim.mjs --seed no-faults',
  service: 'visits.sim.mjs --seed no-faults',
  'built-in rule': 'crash.sim.mjs --seed no-faults',
};

const inOneLine = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

/** Returns the page's verdict, formatted like the terminal report. */
async function headlineOf(page: Page): Promise<string> {
  const facts = await page
    .locator('header .facts > *')
    .evaluateAll((all) =>
      all.map(({ tagName, textContent }) => (tagName === 'DT' ? textContent!.toLowerCase() : textContent)),
    );
  return inOneLine([await page.getByRole('heading', { level: 1 }).innerText(), ...facts].join(' '));
}

it('has a case for each built-in family', () => {
  expect(Object.keys(FAMILIES)).toEqual(expect.arrayContaining(scenarios.map(({ name }) => name.split('/')[0])));
});

it.for(Object.entries(FAMILIES))(
  "%s: the page matches the report's headline and location, and the diagram fills most of it",
  async ([family, args], context) => {
    for (const [name, text] of Object.entries(FILES)) fs.writeFileSync(path.join(workingDirectory(), name), text);
    const command = ['run', ...args.split(' '), '--out', 'out'];
    const report = args.includes('--seed')
      ? await barksim(command)
      : await searchSeeds(
          (seed) => barksim([...command, '--seed', seed]),
          ({ status }) => status === 1,
        );
    expect(report).toMatchObject({ status: 1 });
    const file = path.join(workingDirectory(), 'out', failureFilesIn('out')[0]!);
    expect(await barksim(['view', file, '--out', 'page.html'])).toMatchObject({ status: 0 });
    const page = await openPage(context, path.join(workingDirectory(), 'page.html'), LAPTOP);
    const events = page.getByRole('listbox', { name: 'Events' });
    await events.waitFor();
    expect(inOneLine(report.stdout)).toContain(await headlineOf(page));

    const { violation, story } = readFailureFile(file);
    const { focus } = story!;
    const { eventIndex: index } = focus ?? violation;
    const place = focus?.place && `${focus.place.file}:${focus.place.line}`;
    expect(inOneLine(report.stdout).includes(`look at event ${index} on ${focus?.node}`)).toBe(focus !== undefined);
    const selected = events.getByRole('option', { selected: true });
    await selected.and(page.locator(`#event-${index}`)).waitFor();
    expect(await selected.innerText()).toContain(focus === undefined ? 'Violation' : 'Look here');
    if (place !== undefined)
      expect(await page.getByRole('region', { name: 'Source of the event' }).innerText()).toContain(place);
    // barksim doesn't ship the incidents' source code, and no handler runs at a deadline.
    if (family !== 'incident' && focus !== undefined)
      expect(await page.locator('.handler .ran').count()).toBeGreaterThan(0);
    const row = (await selected.boundingBox())!;
    const list = (await events.boundingBox())!;
    expect(row.y).toBeGreaterThanOrEqual(list.y);
    expect(row.y + row.height).toBeLessThanOrEqual(list.y + list.height + 1);
    expect(list.height).toBeGreaterThan(LAPTOP.viewport.height / 2);

    await page.getByRole('button', { name: `Violation #${violation.eventIndex}` }).click();
    const shown = await events.locator('.violation').innerText();
    expect(shown).toContain('Violation');
    expect(shown).not.toContain('deadline');
  },
);

it("a passing run's page shows its faults, its key decisions and each server's chunks", async (context) => {
  const { status, stdout } = await barksim(['view', 'barkfs/tour', '--seed', '0']);
  expect([status, stdout.trim()]).toEqual([0, path.join('barksim-failures', 'barkfs-tour.seed-0.run.html')]);
  const page = await openPage(context, path.join(workingDirectory(), stdout.trim()), {
    viewport: { width: 1_366, height: 1_400 },
  });
  const events = page.getByRole('listbox', { name: 'Events' });
  await events.waitFor();
  expect(await page.getByRole('columnheader', { name: 'chunk 1' }).count()).toBe(1);
  await events.getByText('two primaries').click();
  expect(await page.getByRole('heading', { level: 1 }).innerText()).toBe('No violation barkfs/tour');
  expect(await events.innerText()).toMatch(
    /Fault \(partition\).*declares cs\d dead.*two primaries.*Fault \(crash\).*corrupt/s,
  );
  const leases = page.getByRole('region', { name: 'Versions and leases' }).locator('td .leased > span');
  expect((await leases.allInnerTexts()).sort()).toEqual(['v1 lease', 'v3 lease']);
});

it("a passing service's page shows its requests", async (context) => {
  fs.writeFileSync(path.join(workingDirectory(), 'visits.mjs'), FILES['visits.mjs']);
  const scenario = FILES['visits.sim.mjs'].replace('steps: 2', 'steps: 1').replace('visits += 1', 'visits += 2');
  fs.writeFileSync(path.join(workingDirectory(), 'visits.sim.mjs'), scenario);
  expect(await barksim(['view', 'visits.sim.mjs', '--seed', 'no-faults', '--out', 'page.html'])).toMatchObject({
    status: 0,
  });
  const page = await openPage(context, path.join(workingDirectory(), 'page.html'));
  expect(await page.getByRole('listbox', { name: 'Events' }).innerText()).toContain('POST /');
  expect(await page.getByRole('heading', { level: 1 }).innerText()).toBe('No violation visits');
});

it("a failing seed's page shows its violation", async (context) => {
  await barksim(['view', ...FAMILIES.incident.split(' '), '--out', 'page.html']);
  const page = await openPage(context, path.join(workingDirectory(), 'page.html'));
  await page.getByRole('button', { name: 'Look here' }).waitFor();
  expect(inOneLine((await barksim(['run', ...FAMILIES.incident.split(' ')])).stdout)).toContain(await headlineOf(page));
});
