/** The command prompt at the bottom of the screen. */
import type { Key } from 'node:readline';
import type { DebugSession } from '../session/debug-session.ts';

export class CommandPrompt {
  readonly #session: DebugSession;
  readonly #history: string[] = [];
  /** The current index in `#history`. One past the end is the line being typed. */
  #place = 0;
  text = '';
  isOpen = false;

  constructor(session: DebugSession) {
    this.#session = session;
  }

  open(text = ''): void {
    this.isOpen = true;
    this.text = text;
    this.#place = this.#history.length;
  }

  /** Handles a key press. Returns the command on Enter, or the completion candidates on Tab. */
  press({ name, ctrl, sequence = '' }: Key): { readonly command?: string; readonly candidates?: readonly string[] } {
    if (name === 'return' || name === 'enter') {
      this.isOpen = false;
      const command = this.text.trim();
      if (command !== '' && this.#history.at(-1) !== command) this.#history.push(command);
      return { command };
    }
    if (name === 'tab') return { candidates: this.#complete() };
    if (name === 'escape' || (name === 'backspace' && this.text === '')) this.isOpen = false;
    else if (name === 'backspace') this.text = this.text.slice(0, -1);
    else if (ctrl && name === 'u') this.text = '';
    else if (name === 'up') this.#recall(-1);
    else if (name === 'down') this.#recall(1);
    else if (!ctrl && !/\p{Cc}/u.test(sequence)) this.text += sequence;
    return {};
  }

  #recall(step: number): void {
    this.#place = Math.max(0, Math.min(this.#history.length, this.#place + step));
    this.text = this.#history[this.#place] ?? '';
  }

  /** Extends the last word to the candidates' longest common prefix. */
  #complete(): readonly string[] {
    const [candidates, started] = this.#session.complete(this.text);
    const [first = started] = candidates;
    let common = first;
    while (!candidates.every((candidate) => candidate.startsWith(common))) common = common.slice(0, -1);
    this.text = this.text.slice(0, this.text.length - started.length) + common;
    if (candidates.length === 1) this.text += ' ';
    return candidates.length > 1 ? candidates : [];
  }
}
