/** Shows the user's code: a whole file, the lines that match the search, or an excerpt for the selected event. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { SourcePlace } from '@barksim/sim-core';
import { Link, Marked, Switch } from '../controls.tsx';
import type { PageState } from '../state.ts';
import type { SourceLine } from './activity.ts';

/** The number of context lines on each side of an excerpt's main line. */
const CONTEXT = 2;

export function nameOf({ file, line }: SourcePlace): string {
  return `${file}:${line}`;
}

export function SourcePane({ state }: { state: PageState }): JSX.Element {
  const { source } = state.service.found.value;
  const place = state.service.place.value;
  const files = [...new Set(source.map(({ file }) => file))];
  const [chosen, choose] = useState(place?.file);
  useEffect(() => {
    if (place !== undefined) choose(place.file);
  }, [place]);
  const shown = Math.max(0, files.indexOf(chosen ?? ''));
  return (
    <>
      <Switch look="choices" label="File" options={files} chosen={shown} onChoose={(at) => choose(files[at])}>
        {place === undefined && <small>The selected event has no known source line.</small>}
      </Switch>
      <Lines state={state} lines={source.filter(({ file }) => file === files[shown])} />
    </>
  );
}

export function SourceExcerpt({ state }: { state: PageState }): JSX.Element | null {
  const { service } = state;
  const place = service.place.value;
  if (place === undefined) return null;
  const near = service.items.value.source.filter(
    ({ file, line }) => file === place.file && Math.abs(line - place.line) <= CONTEXT,
  );
  if (near.length === 0) return null;
  const call = service.call.value;
  const stack = call?.place === undefined || call.callers === undefined ? [] : [call.place, ...call.callers];
  const indent = Math.min(...near.map(({ text }) => text.search(/\S/)).filter((column) => column >= 0));
  return (
    <section aria-label="Source of the event">
      <h3>Source</h3>
      {service.panes.value.includes('source') ? (
        <Link onClick={() => service.showPane('source')}>{nameOf(place)}</Link>
      ) : (
        nameOf(place)
      )}
      <Lines state={state} lines={near.map((line) => ({ ...line, text: line.text.slice(indent) }))} />
      {call !== undefined && stack.length > 1 && (
        <p class="meta" role="group" aria-label="Callers">
          {stack.map((each, depth) => (
            <span key={depth}>
              {depth > 0 && ' ← '}
              <Link onClick={() => service.select(state.event.value!.index, { call, place: each })}>
                {nameOf(each)}
              </Link>
            </span>
          ))}
        </p>
      )}
    </section>
  );
}

/** Renders source lines. If a line has events, its line number links to the next one. */
function Lines({ state, lines }: { state: PageState; lines: readonly SourceLine[] }): JSX.Element {
  const { service, words, tab } = state;
  const visited = new Set(tab.value.source.precomputed?.places.map(nameOf));
  const current = service.place.value && nameOf(service.place.value);
  return (
    <div class="lines">
      {lines.map((line) => (
        <div key={nameOf(line)} class={nameOf(line) === current ? 'current' : undefined}>
          {visited.has(nameOf(line)) ? (
            <Link title="Go to the next event at this line" onClick={() => service.selectPlace(line)}>
              {line.line}
            </Link>
          ) : (
            <small>{line.line}</small>
          )}
          <code>
            <Marked text={line.text} words={words.value} />
          </code>
        </div>
      ))}
    </div>
  );
}
