/** Debugs two failures in a real editor. The screenshots go to `.test-results/editor`. */
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { linkPackages, workingDirectory } from '../../../../../testing/test-kit.ts';
import { installPackages } from '../../support/install-packages.ts';
import { barksim, failureFilesIn } from '../../support/run-barksim.ts';
import { RealEditor } from './real-editor.ts';

const ROOT = fileURLToPath(new URL('../../../../..', import.meta.url));

const read = (file: string): string => fs.readFileSync(path.join(ROOT, file), 'utf8');

function write(file: string, text: string): void {
  fs.mkdirSync(path.dirname(path.join(workingDirectory(), file)), { recursive: true });
  fs.writeFileSync(path.join(workingDirectory(), file), text);
}

function lineOf(file: string, text: string): number {
  return (
    read(file)
      .split('\n')
      .findIndex((line) => line.includes(text)) + 1
  );
}

/** Runs the first failing seed that a guide mentions, and returns its failure file. */
async function saveFailure(scenario: string, guide: string): Promise<string> {
  const [, seed] = new RegExp(`failures/${scenario}\\.seed-(\\d+)`).exec(read(`docs/guides/${guide}.md`))!;
  const { stdout, stderr } = await barksim(['run', scenario, '--seed', seed!]);
  expect(stdout + stderr).toContain('Replay:');
  return `sim/failures/${scenario}.seed-${seed}.json`;
}

/** Sets a breakpoint, opens the failure without a launch.json, and goes back from its violation to the breakpoint. */
async function reverseTo(editor: RealEditor, failure: string, file: string, line: number): Promise<string> {
  await editor.openFile(file, line);
  await editor.page.keyboard.press('F9');
  await editor.openFile(failure);
  await editor.find('.codelens-decoration a', 'Debug this failure').click();
  await editor.awaitStop(/./);
  await editor.find('.repl', 'expected:').waitFor();
  await editor.takeScreenshot(`${path.basename(file)}-first-stop`);
  await editor.evaluate('violation');
  await editor.awaitStop(/^#\d+ /);
  await editor.find('.action-label[aria-label^="Reverse"]').click();
  return editor.awaitStop(new RegExp(`${path.basename(file)}\\s*${line}:1`));
}

function copyRaft(): void {
  write('src/raft.mjs', read('examples/raft/raft.mjs'));
  const blocks = read('docs/guides/fuzz-your-raft.md').matchAll(
    /^```js (sim\/(?:server|raft\.sim)\.mjs)\n(.*?)^```$/gms,
  );
  for (const [, file, text] of blocks) write(file!, text!);
}

function copyOrders(): void {
  const filter = (file: string): boolean => !/node_modules|failures/.test(path.relative(ROOT, file));
  fs.cpSync(path.join(ROOT, 'examples/orders'), workingDirectory(), { recursive: true, filter });
  linkPackages(['drizzle-orm', 'pg']);
  // As in the guide.
  write('sim/orders.sim.ts', read('examples/orders/sim/orders.sim.ts').replace("name: 'orders',", '$& faults: [],'));
}

async function goBackToFaultyLineAndSender(editor: RealEditor, failure: string): Promise<void> {
  const faulty = lineOf('examples/raft/raft.mjs', 'const isUpToDate');
  const voter = await reverseTo(editor, failure, 'src/raft.mjs', faulty);
  expect(voter).toMatch(/#onRequestVote \(n\d, event \d+, [\d.]+s\)/);
  await editor.find('.debug-variables .monaco-list-row', /lastTerm\s*=\s*\d/).waitFor();
  // The candidate's log is out of date, but it wins the vote because the log is long enough.
  expect(await editor.evaluate('lastTerm < ownTerm && lastIndex >= this.log.length')).toBe('true');
  await editor.takeScreenshot('raft-faulty-line');

  await editor.find('.action-label[aria-label^="Go Back to the Sender"]').click();
  const sender = await editor.awaitStop(/#send/);
  expect(/\((n\d)/.exec(sender)![1]).not.toBe(/\((n\d)/.exec(voter)![1]);
  await editor.find('.action-label[aria-label^="Step Back Out"]').click();
  await editor.awaitStop(/#startElection/);
  expect(await editor.evaluate('this.role')).toBe("'candidate'");
  await editor.takeScreenshot('raft-sender');
}

async function visitRacingTransactions(editor: RealEditor, failure: string): Promise<void> {
  const update = lineOf('examples/orders/src/shop.ts', 'tx.update(products)');
  let stop = await reverseTo(editor, failure, 'src/shop.ts', update);
  // Step back until two carts have written the same stock level for one product.
  const carts = new Map<string, string>();
  for (let count = 1; ; count += 1) {
    const [, cart, written] = /(\w+) (\w+ \d+)/.exec(
      await editor.evaluate(`/* update ${count} */ cart + ' ' + product + ' ' + stock`),
    )!;
    if ((carts.get(written!) ?? cart) !== cart) break;
    expect(count, 'updates that were visited').toBeLessThan(40);
    carts.set(written!, cart!);
    await editor.find('.action-label[aria-label^="Reverse"]').click();
    stop = await editor.awaitStop(new RegExp(`^(?!.*${/event \d+,/.exec(stop)![0]}).*shop\\.ts\\s*${update}:1`));
  }
  await editor.takeScreenshot('orders-transaction');
}

// Both failures share one project, because the editor is slow to start.
it('steps back to the faulty line in the Raft guide and to the race in the orders example', async (context) => {
  copyOrders();
  copyRaft();
  installPackages();
  const raftFailure = await saveFailure('my-raft', 'fuzz-your-raft');
  const ordersFailure = await saveFailure('orders', 'databases');
  expect(failureFilesIn('sim/failures')).toHaveLength(2);
  const editor = await RealEditor.open(context);
  await goBackToFaultyLineAndSender(editor, raftFailure);
  await editor.stopDebugging();
  await visitRacingTransactions(editor, ordersFailure);
});
