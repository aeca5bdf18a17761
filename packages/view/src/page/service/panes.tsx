/** The tabbed panes below a service's event list. Empty panes are omitted. */
import { formatJson } from '@barksim/debugger';
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { Link, Marked, Switch } from '../controls.tsx';
import type { PageState } from '../state.ts';
import { CallTable } from './calls.tsx';
import { FilesPane } from './files.tsx';
import { ItemTable } from './item-table.tsx';
import type { Pane } from './service-state.ts';
import { SourcePane } from './source.tsx';

const PANES: Readonly<Record<Pane, { title: string; Content: (props: { state: PageState }) => JSX.Element }>> = {
  calls: { title: 'Requests', Content: CallTable },
  output: { title: 'Console', Content: ConsolePane },
  source: { title: 'Source', Content: SourcePane },
  crashes: { title: 'Files', Content: FilesPane },
  exposed: { title: 'Values', Content: ValuesPane },
};

/** The height, in pixels, of the sticky filter buttons and table header that cover the top of a pane. */
const COVERED = 64;

export function Panes({ state }: { state: PageState }): JSX.Element | null {
  const { service } = state;
  const panel = useRef<HTMLDivElement>(null);
  const shown = service.pane.value;
  const found = service.found.value;
  const isFolded = service.isFolded.value;
  const isSearching = state.words.value.length > 0;
  useEffect(() => {
    // Wait one frame, because the pane may need to switch files first.
    const frame = requestAnimationFrame(() => panel.current !== null && revealCurrent(panel.current));
    return () => cancelAnimationFrame(frame);
  }, [shown, isFolded, found, state.event.value, service.call.value, service.place.value]);
  if (shown === undefined) return null;
  const { title, Content } = PANES[shown];
  return (
    <section class={isFolded ? 'panes folded' : 'panes'}>
      <div role="tablist" aria-label="Panes">
        {service.panes.value.map((pane) => (
          <button
            key={pane}
            type="button"
            role="tab"
            aria-selected={pane === shown && !isFolded}
            disabled={found[pane].length === 0}
            onClick={() => service.showPane(pane)}
          >
            {PANES[pane].title} {(isSearching || pane !== 'source') && <small>{found[pane].length}</small>}
          </button>
        ))}
      </div>
      <button type="button" class="link" aria-expanded={!isFolded} onClick={() => (service.isFolded.value = !isFolded)}>
        {isFolded ? 'Show' : 'Hide'}
      </button>
      <div key={shown} hidden={isFolded} ref={panel} role="tabpanel" aria-label={title} tabIndex={0}>
        {found[shown].length === 0 ? <p class="meta">Nothing here matches the search.</p> : <Content state={state} />}
      </div>
    </section>
  );
}

/** Scrolls the current item into view. `scrollIntoView` would also scroll the whole page on narrow screens. */
function revealCurrent(panel: HTMLElement): void {
  const current = panel.querySelector('.current')?.getBoundingClientRect();
  if (current === undefined) return;
  const { top, bottom, height } = panel.getBoundingClientRect();
  if (current.top >= top + COVERED && current.bottom <= bottom) return;
  panel.scrollTop += current.top - top - Math.max(0, (height - current.height) / 2);
}

function ConsolePane({ state }: { state: PageState }): JSX.Element {
  const { service, words } = state;
  const { index } = state.event.value!;
  const { output } = service.found.value;
  const nodes = state.run.value.nodeNames.filter((name) => output.some(({ node }) => node === name));
  const [chosen, choose] = useState<string | undefined>(undefined);
  const shown = nodes.find((node) => node === chosen);
  return (
    <>
      {nodes.length > 1 && (
        <Switch
          look="choices"
          label="Process"
          options={['All', ...nodes]}
          chosen={shown === undefined ? 0 : nodes.indexOf(shown) + 1}
          onChoose={(at) => choose(nodes[at - 1])}
        />
      )}
      <ItemTable
        label="Console"
        columns={['Process', 'Output']}
        items={output.filter(({ node }) => shown === undefined || node === shown)}
        index={index}
        momentOf={(line) => line}
        isSelected={({ eventIndex }) => eventIndex === index}
        onSelect={({ eventIndex, place }) => service.select(eventIndex, { place })}
        cellsOf={({ node, text }) => (
          <>
            <td>{node}</td>
            <td class="text">
              <Marked text={text} words={words.value} />
            </td>
          </>
        )}
      />
    </>
  );
}

function ValuesPane({ state }: { state: PageState }): JSX.Element {
  return (
    <div class="values">
      <p class="meta">
        {'Exposed values at '}
        {state.run.value.violation === null ? (
          'the end of the run'
        ) : (
          <Link onClick={() => state.goToViolation()}>the violation</Link>
        )}
      </p>
      {state.service.found.value.exposed.map(({ node, name, value }) => (
        <figure key={`${node} ${name}`}>
          <figcaption>
            {node} <b>{name}</b>
          </figcaption>
          <pre class="body">
            <Marked text={formatJson(JSON.stringify(value) ?? 'undefined')} words={state.words.value} />
          </pre>
        </figure>
      ))}
    </div>
  );
}
