/// <reference lib="dom" />
/** Measures how fast the HTML page of a long run reacts. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import os from 'node:os';
import path from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { chromium, type Page } from 'playwright-core';
import { writeFailureFile } from '@barksim/fuzzer';
import { findScenario } from '@barksim/scenarios';
import { failureOf, nodeNamesOf, runSeed, type Failure, type Scenario } from '@barksim/sim-core';

const PROGRAM = fileURLToPath(new URL('../../../barksim/bundle/main.js', import.meta.url));
const FIND_BROWSER = new URL('../../../barksim/test/support/find-browser.mjs', import.meta.url).href;

/** Processor time of scripts for each frame, in milliseconds. */
export interface PageFigures {
  readonly scrollMillis: number;
  readonly scrubMillis: number;
  readonly zoomMillis: number;
}

export async function measurePage(events: number, frames: number): Promise<PageFigures> {
  const directory = fs.mkdtempSync(path.join(os.tmpdir(), 'barksim-page-'));
  const executablePath = ((await import(FIND_BROWSER)) as { findBrowser(): string | undefined }).findBrowser();
  if (executablePath === undefined) throw new Error('no browser is installed: run `npm run install-test-tools`');
  const browser = await chromium.launch({ executablePath, args: ['--no-sandbox'] });
  try {
    const file = execFileSync(process.execPath, [PROGRAM, 'view', writeLongRun(directory, events)], {
      encoding: 'utf8',
    }).trim();
    const page = await browser.newPage({ viewport: { width: 1_440, height: 900 } });
    await page.goto(pathToFileURL(file).href);
    await page.getByRole('button', { name: 'Everything' }).click({ timeout: 300_000 });
    return {
      scrollMillis: await scriptMillis(page, scroll, frames),
      scrubMillis: await scriptMillis(page, scrub, frames),
      zoomMillis: await scriptMillis(page, zoom, frames),
    };
  } finally {
    await browser.close();
    fs.rmSync(directory, { recursive: true });
  }
}

/** Writes a failure file of a run that does not fail. The page shows it all the same. */
function writeLongRun(directory: string, events: number): string {
  const scenario = findScenario('raft/swarm') as Scenario;
  const failing = failureOf(scenario, runSeed(scenario, '0', { bug: 'E9' }), { bug: 'E9' }) as Failure;
  const { plan, simulatedMicros: untilMicros } = runSeed(scenario, '0', { untilMicros: 1e9, maxEvents: events });
  const nodeNames = nodeNamesOf(scenario, plan);
  const options = { ...failing.options, bug: null, untilMicros };
  return writeFailureFile(directory, { ...failing, plan, nodeNames, options, events });
}

async function scriptMillis(page: Page, body: (frames: number) => Promise<void>, frames: number): Promise<number> {
  const session = await page.context().newCDPSession(page);
  await session.send('Performance.enable', { timeDomain: 'threadTicks' });
  const scriptSeconds = async (): Promise<number> => {
    const { metrics } = await session.send('Performance.getMetrics');
    return metrics.find(({ name }) => name === 'ScriptDuration')!.value;
  };
  const before = await scriptSeconds();
  await page.evaluate(body, frames);
  return ((await scriptSeconds()) - before) * (1_000 / frames);
}

// The browser executes these functions.

async function scroll(frames: number): Promise<void> {
  const list = document.getElementById('events')!;
  for (let frame = 0; frame < frames; frame += 1) {
    list.scrollTop = (list.scrollHeight * frame) / frames;
    await new Promise(requestAnimationFrame);
  }
}

async function scrub(frames: number): Promise<void> {
  const strip = document.querySelector('footer canvas')!;
  const { left, top, width } = strip.getBoundingClientRect();
  for (let frame = 0; frame < frames; frame += 1) {
    const clientX = left + (width * frame) / frames;
    strip.dispatchEvent(new PointerEvent('pointermove', { buttons: 1, clientX, clientY: top + 10 }));
    await new Promise(requestAnimationFrame);
  }
}

async function zoom(frames: number): Promise<void> {
  const strip = document.querySelector('footer canvas')!;
  const { left, top, width } = strip.getBoundingClientRect();
  for (let frame = 0; frame < frames; frame += 1) {
    const deltaY = frame < frames / 2 ? -20 : 20;
    strip.dispatchEvent(new WheelEvent('wheel', { deltaY, clientX: left + width / 2, clientY: top, cancelable: true }));
    await new Promise(requestAnimationFrame);
  }
}
