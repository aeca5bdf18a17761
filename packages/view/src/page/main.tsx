/** The run page's entry point. It starts the simulator and renders the run. */
import { effect, signal } from '@preact/signals';
import { render, type JSX } from 'preact';
import { Details } from './details.tsx';
import { FieldGrid } from './grids/field-grid.tsx';
import { HoldingsGrid } from './grids/holdings-grid.tsx';
import { LogGrid } from './grids/log-grid.tsx';
import { Header } from './header.tsx';
import { Help, keysOf } from './help.tsx';
import { OperationBars } from './operations/operation-bars.tsx';
import { APP_ID, CONTENT_ID, SIMULATOR_ID, type PageContent } from './page-content.ts';
import { readPalette } from './palette.ts';
import { RunList } from './run-list.tsx';
import { RunStrip } from './run-strip.tsx';
import { SavedStory } from './saved-story.tsx';
import { Panes } from './service/panes.tsx';
import { showPrecomputed, startSimulator } from './simulator-client.ts';
import { PageState } from './state.ts';
import { unpack } from './unpack.ts';

const palette = signal(readPalette());
const systemTheme = matchMedia('(prefers-color-scheme: dark)');
const isDark = signal(systemTheme.matches);

function setTheme(dark: boolean): void {
  document.documentElement.style.colorScheme = dark ? 'dark' : 'light';
  isDark.value = dark;
  palette.value = readPalette();
}

function App({ state }: { state: PageState }): JSX.Element {
  const { source, different } = state.tab.value;
  return (
    <>
      <Header state={state} isDark={isDark.value} onTheme={() => setTheme(!isDark.value)} />
      {different !== undefined ? (
        <SavedStory saved={source.saved} run={different} />
      ) : (
        <>
          <main>
            <div class="grids">
              <HoldingsGrid state={state} />
              {state.hasLogs.value && <LogGrid state={state} />}
              <FieldGrid state={state} />
            </div>
            <RunList state={state} palette={palette} />
            <Panes state={state} />
          </main>
          <Details state={state} />
          <footer>
            {state.run.value.operations.length > 0 && <OperationBars state={state} />}
            <RunStrip state={state} palette={palette} />
          </footer>
        </>
      )}
      <Help state={state} />
    </>
  );
}

function listenToKeys(state: PageState): void {
  addEventListener('keydown', (event) => {
    const { target, key, ctrlKey, metaKey, altKey } = event;
    if (ctrlKey || metaKey || altKey || document.querySelector('dialog[open]') !== null) return;
    if (state.tab.value.open === undefined) return;
    if (target instanceof HTMLInputElement) {
      if (key === 'Escape') target.blur();
      return;
    }
    const command = keysOf(state).find(({ keys }) => keys.includes(key));
    if (command === undefined) return;
    event.preventDefault();
    command.press(state);
  });
}

/** Keeps the selected run and event in the URL, so that users can link to them. */
function syncUrl(state: PageState): void {
  effect(() => {
    const event = state.event.value;
    const eventParameter = event === undefined ? '' : `&event=${event.index}`;
    history.replaceState(null, '', `#run=${state.activeTab.value}${eventParameter}`);
  });
}

async function start(): Promise<void> {
  const read = (id: string): Promise<string> => unpack(document.getElementById(id)!.textContent);
  const content = JSON.parse(await read(CONTENT_ID)) as PageContent;
  const isPrecomputed = document.getElementById(SIMULATOR_ID) === null;
  const simulator = isPrecomputed ? showPrecomputed(content.runs) : startSimulator(await read(SIMULATOR_ID));
  const state = new PageState(content, simulator);
  const address = new URLSearchParams(location.hash.slice(1));
  const tab = Number(address.get('run') ?? 0);
  const event = Number.parseInt(address.get('event') ?? '', 10);
  await state.openTab(tab in content.runs ? tab : 0, Number.isNaN(event) ? undefined : event);
  // If the run can't be opened, leave the static HTML story in place.
  if (state.problem.value !== '') throw new Error(state.problem.value);
  const app = document.getElementById(APP_ID)!;
  app.replaceChildren();
  render(<App state={state} />, app);
  listenToKeys(state);
  syncUrl(state);
  systemTheme.addEventListener('change', ({ matches }) => setTheme(matches));
}

void start();
