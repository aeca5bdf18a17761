/** The keyboard shortcuts, and the dialog that lists them. */
import type { JSX } from 'preact';
import type { PageState } from './state.ts';

interface Key {
  readonly keys: readonly string[];
  readonly meaning: string;
  readonly press: (state: PageState) => void;
}

const KEYS: readonly Key[] = [
  { keys: ['ArrowDown', 'j'], meaning: 'next event', press: (state) => state.step(1, true) },
  { keys: ['ArrowUp', 'k'], meaning: 'previous event', press: (state) => state.step(-1, true) },
  { keys: ['J'], meaning: 'next event, including hidden ones', press: (state) => state.step(1, false) },
  { keys: ['K'], meaning: 'previous event, including hidden ones', press: (state) => state.step(-1, false) },
  { keys: ['ArrowLeft'], meaning: 'the event that caused this one', press: (state) => state.goToCause() },
  { keys: ['ArrowRight'], meaning: 'the first event that this one caused', press: (state) => state.goToEffect() },
  { keys: ['c'], meaning: 'the event marked "Look here"', press: (state) => state.goToFocus() },
  { keys: ['v', 'End'], meaning: 'the violation', press: (state) => state.goToViolation() },
  { keys: ['1'], meaning: 'show the story', press: (state) => state.setLevel('story') },
  { keys: ['2'], meaning: 'show the story and its causes', press: (state) => state.setLevel('causes') },
  { keys: ['3'], meaning: 'show everything', press: (state) => state.setLevel('all') },
  { keys: ['?'], meaning: 'show these shortcuts', press: showHelp },
  {
    keys: ['/'],
    meaning: 'search; Enter selects the next match',
    press: () => document.getElementById('search')?.focus(),
  },
];

const SERVICE_KEYS: readonly Key[] = [
  { keys: ['n'], meaning: 'next request', press: (state) => state.service.stepCall(1) },
  { keys: ['p'], meaning: 'previous request', press: (state) => state.service.stepCall(-1) },
];

export function keysOf(state: PageState): readonly Key[] {
  return state.isService.value ? [...SERVICE_KEYS, ...KEYS] : KEYS;
}

const NAMES: Readonly<Record<string, string>> = { ArrowDown: '↓', ArrowUp: '↑', ArrowLeft: '←', ArrowRight: '→' };

export function showHelp(): void {
  document.querySelector('dialog')?.showModal();
}

export function Help({ state }: { state: PageState }): JSX.Element {
  return (
    <dialog aria-label="Keys">
      <dl>
        {keysOf(state).map(({ keys, meaning }) => (
          <div key={meaning}>
            <dt>
              {keys.map((key) => (
                <kbd key={key}>{NAMES[key] ?? key}</kbd>
              ))}
            </dt>
            <dd>{meaning}</dd>
          </div>
        ))}
      </dl>
      <p>Drag along the strip at the bottom to move through the run. Scroll over it to zoom.</p>
      <form method="dialog">
        <button type="submit">Close</button>
      </form>
    </dialog>
  );
}
