/** The page header, which contains the verdict and the controls. */
import { counted } from '@barksim/sim-core';
import type { JSX } from 'preact';
import { Switch } from './controls.tsx';
import { showHelp } from './help.tsx';
import type { Level } from './rows.ts';
import type { PageState } from './state.ts';

const LEVELS: Readonly<Record<Level, string>> = { story: 'Story', causes: 'Causes', all: 'Everything' };

interface HeaderProps {
  readonly state: PageState;
  readonly isDark: boolean;
  readonly onTheme: () => void;
}

export function Header({ state, isDark, onTheme }: HeaderProps): JSX.Element {
  const { source, sentence, open } = state.tab.value;
  const tabs = state.tabs.value;
  return (
    <header>
      <Verdict state={state} />
      <p class="branch" role="status">
        {state.problem.value || sentence}
      </p>
      <div class="controls">
        {tabs.length > 1 && (
          <Switch
            look="switch"
            label="Run"
            options={tabs.map(({ title, events }) => [
              `${title} `,
              <small key={title}>{counted(events, 'event')}</small>,
            ])}
            chosen={state.activeTab.value}
            onChoose={(position) => void state.openTab(position)}
          />
        )}
        {open !== undefined && <RunControls state={state} />}
        <span role="status">{state.isBusy.value && 'Running…'}</span>
        <button type="button" class="quiet" onClick={onTheme}>
          {isDark ? 'Light' : 'Dark'}
        </button>
        {open !== undefined && (
          <button type="button" class="quiet" onClick={showHelp}>
            Keys
          </button>
        )}
      </div>
      <p class="origin">
        <span>{source.name}</span>
        <code class="command" title={source.command}>
          {source.command}
        </code>
      </p>
    </header>
  );
}

/** Shows the saved verdict, so that the page matches the terminal. For a branch, shows the branch's own verdict. */
function Verdict({ state }: { state: PageState }): JSX.Element {
  const { source, isBranch } = state.tab.value;
  const violation = (isBranch ? state.run.value : source.saved).violation ?? undefined;
  if (violation === undefined) {
    return (
      <>
        <h1>
          <span class="verdict good">No violation</span> {source.saved.scenario}
        </h1>
        <p class="facts">{!isBranch && state.summary}</p>
      </>
    );
  }
  const { property, expected, seen } = violation;
  return (
    <>
      <h1>
        <span class="verdict bad">Violated:</span> {property}
      </h1>
      <dl class="facts">
        {expected !== property && (
          <>
            <dt>Expected</dt>
            <dd>{expected}</dd>
          </>
        )}
        <dt>Seen</dt>
        <dd class="bad">{seen}</dd>
      </dl>
    </>
  );
}

function RunControls({ state }: { state: PageState }): JSX.Element {
  const { violation } = state.run.value;
  const searchLabel = state.isService.value ? 'Find anything' : 'Find events';
  const jumps = [
    ...state.marked.value.map((eventIndex) => ({ kind: 'focus', title: 'Look here', eventIndex })),
    ...(violation === null ? [] : [{ kind: 'violation', title: 'Violation', eventIndex: violation.eventIndex }]),
  ];
  return (
    <>
      <div class="stepper" role="group" aria-label="Step">
        <button type="button" title="Previous event (↑)" onClick={() => state.step(-1, true)}>
          Back
        </button>
        <button type="button" title="Next event (↓)" onClick={() => state.step(1, true)}>
          Next
        </button>
      </div>
      <Switch
        look="switch"
        label="Events"
        options={Object.values(LEVELS)}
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
      {jumps.map(({ kind, title, eventIndex }) => (
        <button key={kind} type="button" class={`quiet jump to-${kind}`} onClick={() => state.goTo(eventIndex)}>
          {`${title} #${eventIndex}`}
        </button>
      ))}
      {state.tab.value.isBranch && violation !== null && (
        <button type="button" disabled={state.isBusy.value} onClick={() => void state.save()}>
          Save as a failure file
        </button>
      )}
    </>
  );
}
