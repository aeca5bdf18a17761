/** Opens a debug session for a run. */
import { Timeline, type Typed } from '@barksim/sim-core';
import { DebugCursor } from '../cursor/debug-cursor.ts';
import { LineDebugger } from '../lines/line-debugger.ts';
import { createPalette, type Palette } from '../rendering/palette.ts';
import type { LineStyle } from '../rendering/trace-lines.ts';
import type { DebugTarget } from '../target.ts';
import { DebugSession } from './debug-session.ts';

export interface OpenSession {
  readonly cursor: DebugCursor;
  /** The line debugger, which shares the cursor's position. The caller must close it. */
  readonly lines: LineDebugger;
  readonly session: DebugSession;
  readonly palette: Palette;
}

/** Executes the run once and opens a session on it. `width` returns the current maximum line length. */
export function openSession(target: DebugTarget, hasColor: boolean, width: () => number): OpenSession {
  const { scenario, seed, savedViolation: _saved, ...options } = target;
  const cursor = new DebugCursor(new Timeline(scenario, seed, options));
  const palette = createPalette(hasColor);
  const style: LineStyle = {
    palette,
    get width() {
      return width();
    },
    nodeNames: cursor.vocabulary.nodes,
    describe: (payload, node) => cursor.model.nodes.inspectorOf(node).describe?.(payload as Typed),
  };
  const lines = new LineDebugger(target, cursor);
  return { cursor, lines, session: new DebugSession(cursor, lines, style, target), palette };
}
