/** The violation, and the controls of the page. */
import type { JSX } from 'preact';
import type { Level } from './rows.ts';
import type { PageState } from './state.ts';

/** Longer texts have a smaller font. */
const LONG_TEXT = 100;

const LEVELS: Readonly<Record<Level, string>> = { story: 'Story', causes: 'Causes', all: 'Everything' };

interface HeaderProps {
  readonly state: PageState;
  readonly isDark: boolean;
  readonly onTheme: () => void;
  readonly onHelp: () => void;
}

export function Header({ state, isDark, onTheme, onHelp }: HeaderProps): JSX.Element {
  const { source, sentence, isBranch } = state.tab.value;
  const { failure, name, command } = source;
  const { violation } = isBranch ? state.run.value : failure;
  const { property, expected } = violation ?? failure.violation;
  const searchLabel = state.isService.value ? 'Find anything' : 'Find events';
  return (
    <header>
      <h1>
        <small>Must hold</small>
        <span>{expected}</span>
        <small>Seen</small>
        {violation === null ? (
          <b class="good">No violation</b>
        ) : (
          <b class={violation.seen.length > LONG_TEXT ? 'bad long' : 'bad'}>{violation.seen}</b>
        )}
      </h1>
      <p class="branch" role="status">
        {state.problem.value || sentence}
      </p>
      <div class="controls">
        <Switch
          label="Run"
          options={state.tabs.value.map(({ title, events }) => ({
            title,
            note: `${events.toLocaleString('en')} events`,
          }))}
          chosen={state.activeTab.value}
          onChoose={(position) => void state.openTab(position)}
        />
        <Switch
          label="Events"
          options={Object.values(LEVELS).map((title) => ({ title }))}
          chosen={Object.keys(LEVELS).indexOf(state.level.value)}
          onChoose={(position) => state.setLevel(Object.keys(LEVELS)[position] as Level)}
        />
        <input
          id="search"
          type="search"
          placeholder={`${searchLabel} ( / )`}
          aria-label={searchLabel}
          value={state.query.value}
          onInput={({ currentTarget }) => state.search(currentTarget.value)}
          onKeyDown={({ key }) => key === 'Enter' && state.selectMatch()}
        />
        {state.tab.value.isBranch && violation !== null && (
          <button type="button" disabled={state.isBusy.value} onClick={() => void state.save()}>
            Save as a failure file
          </button>
        )}
        <button type="button" onClick={onTheme}>
          {isDark ? 'Light' : 'Dark'}
        </button>
        <button type="button" onClick={onHelp}>
          Keys
        </button>
        <span role="status">{state.isBusy.value && 'Running …'}</span>
        <p class="meta">
          {property !== expected && `${property} · `}
          {name}
          <code class="command">{command}</code>
        </p>
      </div>
    </header>
  );
}

interface SwitchProps {
  readonly label: string;
  readonly options: readonly { readonly title: string; readonly note?: string }[];
  readonly chosen: number;
  readonly onChoose: (position: number) => void;
}

function Switch({ label, options, chosen, onChoose }: SwitchProps): JSX.Element {
  return (
    <div class="switch" role="group" aria-label={label}>
      {options.map(({ title, note }, position) => (
        <button key={position} type="button" aria-pressed={position === chosen} onClick={() => onChoose(position)}>
          {title} {note !== undefined && <small>{note}</small>}
        </button>
      ))}
    </div>
  );
}
