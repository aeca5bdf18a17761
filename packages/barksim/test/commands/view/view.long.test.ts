import fs from 'node:fs';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { readFailureFile } from '@barksim/fuzzer';
import { afterAll, beforeEach, describe, expect, it, vi, type TestContext } from 'vitest';
import { searchSeeds, temporaryFolder, workingDirectory, writeProject } from '../../../../../testing/test-kit.ts';
import type { Failure } from '@barksim/sim-core';
import { COUNTER } from '../../support/counter-template.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { closeBrowser, openPage, readContent } from '../../../../view/test/support/open-page.ts';
import { barksim, parsed } from '../../support/run-barksim.ts';
import { readProjectFile, saveFailure } from '../../support/tiny-project.ts';

/** A size that mail servers accept as an attachment. */
const MAX_BYTES = 520_000;

const WHAT_IF_LOST = { name: 'this message had been lost' };

afterAll(closeBrowser);

describe("a failure's page", () => {
  let file: string;
  let failure: Failure;

  beforeEach(async () => {
    writeProject({ 'counter.sim.ts': COUNTER });
    if (file !== undefined) return;
    const out = temporaryFolder('failures ');
    const ended = await barksim(['fuzz', 'counter.sim.ts', '--bug=answers-before-saving', '--bail', '--out', out]);
    expect(ended).toMatchObject({ status: 1, stderr: expect.not.stringContaining('barksim:') });
    file = path.join(
      out,
      fs.readdirSync(out).find((name) => name.endsWith('.html'))!,
    );
    failure = readFailureFile(file.replace('.html', '.small.json'));
  });

  async function openRun(context: TestContext): Promise<Page> {
    const page = await openPage(context, file);
    await page.getByRole('listbox', { name: 'Events' }).waitFor();
    return page;
  }

  it('is small enough to email', () => {
    expect(fs.statSync(file).size).toBeLessThan(MAX_BYTES);
  });

  it('shows the story with JavaScript disabled', async (context) => {
    const page = await openPage(context, file, { javaScriptEnabled: false });
    const text = await page.locator('body').innerText();
    for (const line of failure.story!.lines) expect(text).toContain(line.text);
    expect(text).toContain(failure.violation.seen);
  });

  it('reruns the failure offline in the browser and shows the same story', async (context) => {
    const page = await openRun(context);
    const rows = await page.locator('.event').all();
    const text = (await Promise.all(rows.map((row) => row.getAttribute('title')))).join('\n');
    for (const line of failure.story!.lines) expect(text).toContain(line.text);
    expect(await page.locator('.event.violation').innerText()).toContain('Violation');
    expect(await page.getByRole('tab').count(), 'panes of a service').toBe(0);
  });

  it('lets you browse causes, states and events with the keyboard alone', async (context) => {
    const page = await openRun(context);
    const selected = page.getByRole('option', { selected: true });
    const violating = `event-${failure.violation.eventIndex}`;
    expect(await selected.getAttribute('id')).toBe(`event-${(failure.story!.focus ?? failure.violation).eventIndex}`);
    await page.keyboard.press('v');
    await page.keyboard.press('ArrowLeft');
    expect(await selected.getAttribute('id')).not.toBe(violating);
    await page.getByRole('heading', { name: 'server state' }).waitFor();
    await page.keyboard.press('v');
    expect(await selected.getAttribute('id')).toBe(violating);
    await page.keyboard.press('/');
    await page.keyboard.type('restarts');
    await page.locator('.event').nth(1).waitFor({ state: 'detached' });
    expect(await page.locator('.event').allInnerTexts()).toEqual([expect.stringContaining('restarts')]);
  });

  it('reruns the failure with one message dropped', async (context) => {
    const page = await openRun(context);
    await page.keyboard.press('v');
    await page.getByRole('button', WHAT_IF_LOST).click();
    await page
      .getByRole('status')
      .filter({ hasText: /^Without .* to .*: / })
      .waitFor();
    expect(await page.getByRole('group', { name: 'Run' }).getByRole('button').count()).toBe(2);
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
  it('shows a warning and the saved story', async (context) => {
    const found = await searchSeeds(
      (seed) => saveFailure(['raft/swarm', '--bug', 'E1', '--seed', seed]),
      (saved) => typeof saved === 'string',
    );
    const shrunk = parsed(await barksim(['shrink', found, '--max-events', '20000', '--json']));
    const file = path.join(workingDirectory(), shrunk.file);
    const failure = readFailureFile(file);
    fs.writeFileSync(file, fs.readFileSync(file, 'utf8').replace(failure.fingerprint, '0123456789abcdef'));
    expect(await barksim(['view', file])).toMatchObject({ status: 0 });
    const page = await openPage(context, file.replace('.small.json', '.html'));
    expect(await page.getByRole('alert').innerText()).toContain(`produced the fingerprint ${failure.fingerprint}`);
    const text = await page.locator('body').innerText();
    for (const shown of [failure.violation.seen, ...failure.story!.lines.map((line) => line.text)])
      expect(text).toContain(shown);
    expect(await page.getByRole('searchbox').count(), 'controls without a run').toBe(0);
    await page.getByRole('button', { name: 'Run as found' }).click();
    await page.getByRole('listbox', { name: 'Events' }).waitFor();
    expect(await page.getByRole('alert').count()).toBe(0);
  });
});

it("reports each slow step on standard error, and recomputes the file's story", async () => {
  writeProject({ 'app.mjs': "setTimeout(() => JSON.parse('{'), 10);" });
  const file = await saveFailure(['app=app.mjs']);
  const failure = JSON.parse(readProjectFile(file));
  writeProject({ [file]: { ...failure, story: { ...failure.story, focus: { eventIndex: 0, node: 'app' } } } });
  // With this clock, every step is slow.
  let millis = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (millis += 60_000));
  const page = path.join(workingDirectory(), 'page.html');
  const { stderr } = await barksim(['view', file, '--out', page, '--programs', 'app=app.mjs']);
  const steps = new Set(stderr.match(/(?<=^building the HTML page \(run as found\), )[^,]+/gm));
  expect([...steps]).toEqual(['loading', 'running', 'listing events', 'finding the cause', 'reading variables']);
  expect(JSON.parse(readContent(page)).runs[0].saved.story).toEqual(failure.story);
});
