/** Drives code-server in Chromium, in the test's working directory. */
import { spawn } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { fileURLToPath } from 'node:url';
import { chromium, type Locator, type Page } from 'playwright-core';
import { expect, type TestContext } from 'vitest';
import { skipEvenInCi, temporaryFolder, workingDirectory } from '../../../../../testing/test-kit.ts';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { findBrowser } from '../../../../view/test/support/find-browser.mjs';
import { findCodeServer } from '../../support/find-code-server.mjs';
// oxlint-disable-next-line no-restricted-imports -- test support has no entry
import { BROWSER_ARGS } from '../../../../view/test/support/open-page.ts';
import { barksim } from '../../support/run-barksim.ts';

const SCREENSHOTS = fileURLToPath(new URL('../../../.test-results/editor', import.meta.url));
const TIMEOUT_MILLIS = 240_000;

const SETTINGS = {
  'workbench.startupEditor': 'none',
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'chat.disableAIFeatures': true,
  'editor.minimap.enabled': false,
  'debug.toolBarLocation': 'commandCenter',
  // Turn off animations and language servers to save time.
  'workbench.reduceMotion': 'on',
  'editor.cursorBlinking': 'solid',
  'typescript.tsserver.useSyntaxServer': 'always',
  'typescript.validate.enable': false,
  'typescript.disableAutomaticTypeAcquisition': true,
  'git.enabled': false,
  'files.exclude': { '**/node_modules': true },
  'json.validate.enable': false,
  'breadcrumbs.enabled': false,
  'editor.stickyScroll.enabled': false,
  'editor.lightbulb.enabled': 'off',
};

export class RealEditor {
  readonly page: Page;

  private constructor(page: Page) {
    this.page = page;
  }

  /** Installs the extension as a user would, and keeps the editor open until the test ends. */
  static async open(context: TestContext): Promise<RealEditor> {
    const folder = findCodeServer();
    const executablePath = findBrowser();
    if (folder === undefined || executablePath === undefined)
      return skipEvenInCi(context, 'the editor code-server, or Chromium', 'run `npm run install-test-tools`');
    const home = temporaryFolder('editor');
    const env = {
      XDG_DATA_HOME: home,
      XDG_CONFIG_HOME: home,
      PATH: `${folder}${path.delimiter}${process.env['PATH']}`,
    };
    fs.mkdirSync(path.join(home, 'code-server/User'), { recursive: true });
    fs.writeFileSync(path.join(home, 'code-server/User/settings.json'), JSON.stringify(SETTINGS));
    const installed = await barksim(['debug', '--install-extension=code-server'], { env });
    expect(installed.stdout + installed.stderr).toContain('Installed the extension in code-server.');

    const options = ['--auth=none', '--bind-addr=127.0.0.1:0', '--disable-workspace-trust', '--disable-telemetry'];
    const server = spawn(path.join(folder, 'code-server'), [...options, '--disable-update-check'], {
      env: { ...process.env, ...env },
      detached: true,
    });
    context.onTestFinished(() => void process.kill(-server.pid!, 'SIGKILL'));
    let output = '';
    for (const stream of [server.stdout, server.stderr]) stream.on('data', (bytes) => (output += bytes));
    await expect.poll(() => output, { timeout: TIMEOUT_MILLIS }).toMatch(/listening on http:\S+\s/);

    const browser = await chromium.launch({ executablePath, args: BROWSER_ARGS });
    const editor = new RealEditor(await browser.newPage({ viewport: { width: 1500, height: 1000 } }));
    context.onTestFinished(async ({ task }) => {
      if (task.result?.state === 'fail') await editor.takeScreenshot('failed');
      await browser.close();
    });
    editor.page.setDefaultTimeout(TIMEOUT_MILLIS);
    await editor.page.goto(
      `${/listening on (http:\S+)/.exec(output)![1]}?folder=${encodeURIComponent(workingDirectory())}`,
    );
    // Without a GPU, a progress bar keeps a core busy.
    await editor.page.addStyleTag({ content: '*, ::before, ::after { animation: none !important }' });
    await editor.find('.explorer-folders-view', 'package.json').waitFor();
    return editor;
  }

  find(selector: string, hasText: string | RegExp = ''): Locator {
    return this.page.locator(selector, { hasText }).first();
  }

  async openFile(file: string, line = 1): Promise<void> {
    await this.page.keyboard.press('ControlOrMeta+P');
    await this.page.locator('.quick-input-box input').fill(`${file}:${line}`);
    // A tooltip may cover the row.
    await this.find('.quick-input-list .monaco-list-row.focused', path.basename(file)).waitFor();
    await this.page.keyboard.press('Enter');
    await this.find('.tab.active', path.basename(file)).waitFor();
    await this.find('.statusbar', `Ln ${line},`).waitFor();
  }

  /** Waits until the top stack frame matches `text`. Returns the frame's full label, including file and line. */
  async awaitStop(text: RegExp): Promise<string> {
    const top = this.find('.debug-call-stack .monaco-list-row[data-index="0"] .stack-frame', text);
    return (await top.textContent())!;
  }

  async stopDebugging(): Promise<void> {
    await this.find('.action-label[aria-label^="Stop"]').click();
    await this.find('.debug-call-stack .stack-frame').waitFor({ state: 'hidden' });
  }

  /** Evaluates an expression in the debug console and returns the result. */
  async evaluate(expression: string): Promise<string> {
    await this.page.locator('.repl-input-wrapper').click();
    await this.page.keyboard.insertText(expression);
    await this.page.keyboard.press('Enter');
    const row = this.page.locator('.repl .monaco-list-row', { hasText: expression }).last();
    const index = Number(await row.getAttribute('data-index')) + 1;
    return (await this.find(`.repl .monaco-list-row[data-index="${index}"]`).textContent())!.trim();
  }

  async takeScreenshot(name: string): Promise<void> {
    await this.page.screenshot({ path: path.join(SCREENSHOTS, `${name}.png`) });
  }
}
