/** Shows a run on a terminal until the user quits. */
import { emitKeypressEvents, type Key } from 'node:readline';
import type { Writable } from 'node:stream';
import { withOpeningProgress } from '../session/opening-progress.ts';
import type { DebugTarget } from '../target.ts';
import { RunView, type ScreenSize } from './run-view.ts';

export interface ScreenRun {
  readonly target: DebugTarget;
  /** The title shown on the first line. */
  readonly description: string;
}

export interface ScreenOptions {
  /** The screen shows the first run. The user can switch to the others. */
  readonly runs: readonly ScreenRun[];
  readonly input: NodeJS.ReadStream;
  readonly output: Writable & Partial<ScreenSize>;
  readonly hasColor: boolean;
}

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
/** ECMA-48 and xterm escape codes, which all common terminals support. The first two switch screens. */
const ENTER = '\u001B[?1049h\u001B[?25l';
const LEAVE = '\u001B[?25h\u001B[?1049l';
const CLEAR_TO_END_OF_LINE = '\u001B[K';

export async function startScreen({ runs, input, output, hasColor }: ScreenOptions): Promise<void> {
  const views = new Map<ScreenRun, RunView>();
  let onChange: RunView['onChange'];
  const open = (run: ScreenRun): RunView => {
    const view = views.getOrInsertComputed(run, () => new RunView(run.target, run.description, hasColor));
    view.onChange = (error) => onChange?.(error);
    return view;
  };
  let [shown] = runs as [ScreenRun];
  const write = (lines: readonly string[]): void =>
    void output.write(lines.map((line, row) => `\u001B[${row + 1};1H${line}${CLEAR_TO_END_OF_LINE}`).join(''));
  const draw = (): void => write(open(shown).draw({ columns: output.columns || 80, rows: output.rows || 24 }));
  const switchRun = (): void => {
    shown = runs[(runs.indexOf(shown) + 1) % runs.length] as ScreenRun;
    if (!views.has(shown)) write([`Executing ${shown.description} ...`]);
  };
  // Open the run before switching screens, so that any error stays visible.
  withOpeningProgress(output, () => open(shown));
  output.write(ENTER);
  const restore = restoreTerminal(() => {
    input.setRawMode(false);
    output.write(LEAVE);
  });
  let nextDraw: NodeJS.Immediate | undefined;
  try {
    await new Promise<void>((resolve, reject) => {
      const attempt = (body: () => void): void => {
        try {
          body();
        } catch (error) {
          reject(error as Error);
        }
      };
      // Coalesce redraws, because keys can arrive faster than events can be described.
      const drawSoon = (): void => {
        clearImmediate(nextDraw);
        nextDraw = setImmediate(() => attempt(draw));
      };
      onChange = (error) => (error === undefined ? drawSoon() : reject(error));
      const press = (key: Key): void => {
        const request = open(shown).press(key);
        if (request === 'quit') resolve();
        if (request === 'other-run') switchRun();
        drawSoon();
      };
      emitKeypressEvents(input);
      input.setRawMode(true);
      input.on('keypress', (_text: string | undefined, key: Key) => attempt(() => press(key)));
      input.once('end', resolve);
      output.on('resize', () => attempt(draw));
      draw();
    });
  } finally {
    clearImmediate(nextDraw);
    output.removeAllListeners('resize');
    input.removeAllListeners('keypress').pause();
    restore();
    onChange = undefined;
    await Promise.all([...views.values()].map((view) => view.close()));
  }
}

/** Calls `restore` once, either when the returned function is called or just before the process exits. */
function restoreTerminal(restore: () => void): () => void {
  const events = ['uncaughtExceptionMonitor', 'exit', ...SIGNALS] as const;
  const finish = (): void => {
    for (const event of events) process.removeListener(event, end);
    restore();
  };
  const end = (reason: unknown): void => {
    finish();
    const signal = SIGNALS.find((name) => name === reason);
    // Raise the signal again. With our listener removed, it terminates the process.
    if (signal !== undefined) process.kill(process.pid, signal);
  };
  for (const event of events) process.on(event, end);
  return finish;
}
