import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import type { Page } from 'playwright-core';
import { readFailureFile } from '@barksim/fuzzer';
import { afterAll, beforeAll, describe, expect, it, type TestContext } from 'vitest';
import type { Failure } from '@barksim/sim-core';
import { readTemplate } from '../src/templates.ts';
import { openPage } from './support/open-page.ts';
import { inShell } from './support/spawn-barksim.ts';

/** Mail servers accept a page of this size. */
const MAX_BYTES = 500_000;

const WHAT_IF_LOST = { name: 'this message had been lost' };

let directory: string;

beforeAll(() => {
  directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim page '));
});
afterAll(() => fs.rmSync(directory, { recursive: true }));

/** Runs a campaign that finds a failure. Returns the paths of its page and its file. */
function findFailure(files: Readonly<Record<string, string>>, command: string): { page: string; file: string } {
  for (const [name, source] of Object.entries(files)) fs.writeFileSync(path.join(directory, name), source);
  const out = fs.mkdtempSync(path.join(directory, 'failures '));
  const { status, stderr } = inShell(`cd '${directory}' && $BARKSIM ${command} --bail --out '${out}'`);
  expect(stderr).not.toContain('barksim:');
  expect(status).toBe(1);
  const file = path.join(out, fs.readdirSync(out).find((name) => name.endsWith('.small.json')) as string);
  return { page: file.replace('.small.json', '.html'), file };
}

describe('the page of a failure', () => {
  let file: string;
  let failure: Failure;

  beforeAll(() => {
    const files = { 'counter.sim.ts': readTemplate('counter.sim.ts') };
    const found = findFailure(files, 'fuzz counter.sim.ts --bug answers-before-saving');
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
  });

  it('shows causes and states, and finds events, with the keyboard alone', async (context) => {
    const page = await openRun(context);
    const selected = page.getByRole('option', { selected: true });
    const violating = `event-${failure.violation.eventIndex}`;
    expect(await selected.getAttribute('id')).toBe(violating);
    await page.keyboard.press('ArrowLeft');
    expect(await selected.getAttribute('id')).not.toBe(violating);
    await page.getByRole('heading', { name: 'State of server' }).waitFor();
    await page.keyboard.press('v');
    expect(await selected.getAttribute('id')).toBe(violating);
    await page.keyboard.press('/');
    await page.keyboard.type('restarts');
    await expect.poll(() => page.locator('.event').count()).toBe(1);
  });

  it('runs the failure again without a message', async (context) => {
    const page = await openRun(context);
    await page.getByRole('button', WHAT_IF_LOST).click();
    await page
      .getByRole('status')
      .filter({ hasText: /^Without .* to .*: / })
      .waitFor();
    expect(await page.getByRole('group', { name: 'Run' }).getByRole('button').count()).toBe(3);
  });

  it('saves a changed run that also fails', async (context) => {
    const page = await openRun(context);
    await page.getByRole('button', { name: 'had crashed here' }).click();
    const download = page.waitForEvent('download');
    await page.getByRole('button', { name: 'Save as a failure file' }).click();
    const saved = path.join(directory, 'branch.json');
    await (await download).saveAs(saved);
    expect(readFailureFile(saved).violation.property).toBe(failure.violation.property);
    expect(inShell(`cd '${directory}' && $BARKSIM replay branch.json`)).toMatchObject({ status: 1 });
  });
});

describe('the page of a failure of Node.js processes', () => {
  it('shows HTTP requests and output, but cannot change the run', async (context) => {
    const files = {
      'server.mjs': `import http from 'node:http';
        http.createServer((request, response) => response.end()).listen(80);`,
      'client.mjs': `const response = await fetch('http://server/orders');
        console.log('status ' + response.status);
        throw new Error('no more orders');`,
    };
    const page = await openPage(context, findFailure(files, 'fuzz server.mjs client.mjs --faults none').page);
    await page.getByRole('button', { name: 'Everything' }).click();
    const text = await page.getByRole('listbox').innerText();
    expect(text).toContain('server receives GET /orders from client');
    expect(text).toContain('client: status 200');
    expect(await page.getByRole('button', WHAT_IF_LOST).count()).toBe(0);
  });
});
