/** Shows which lines ran in the selected event, how their conditions evaluated, and which values they read. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { TracedFunction, TracedRead } from '@barksim/debugger';
import { Link } from '../controls.tsx';
import type { PageState } from '../state.ts';

/** The number of context lines to show around each executed line. */
const CONTEXT = 2;

export function HandlerCode({ state, eventIndex }: { state: PageState; eventIndex: number }): JSX.Element | null {
  const [isWide, setWide] = useState(false);
  const { source, isBranch } = state.tab.value;
  const trace = isBranch ? undefined : source.handlers?.find((each) => each.eventIndex === eventIndex);
  const functions = (trace?.functions ?? []).flatMap((traced, at) => {
    const text = source.sources.find(({ file }) => file === traced.file)?.text;
    return text === undefined ? [] : <FunctionCode key={at} traced={traced} text={text} />;
  });
  if (functions.length === 0) return null;
  return (
    <section class={isWide ? 'handler wide' : 'handler'} aria-label="Lines that ran">
      <h3>
        Lines that ran
        <Link onClick={() => setWide(!isWide)}>{isWide ? 'Close' : 'Enlarge'}</Link>
      </h3>
      {trace!.isCut && <p class="meta">This event ran too long to record, so later lines and values are missing.</p>}
      <div tabIndex={0}>{functions}</div>
    </section>
  );
}

function FunctionCode({ traced, text }: { traced: TracedFunction; text: string }): JSX.Element {
  const { file, name, firstLine, lastLine, lines, reads } = traced;
  const code = text.split('\n').slice(firstLine - 1, lastLine);
  const indent = Math.min(...code.map((each) => each.search(/\S/)).filter((column) => column >= 0));
  const isShown = (line: number): boolean => line === firstLine || lines.some((ran) => Math.abs(ran - line) <= CONTEXT);
  const rows = code.map((each, at) => {
    const line = firstLine + at;
    if (!isShown(line)) return isShown(line - 1) && <p key={line}>⋮</p>;
    return (
      <div key={line} class={lines.includes(line) ? 'ran' : undefined}>
        <small>{line}</small>
        <code>{each.slice(indent)}</code>
        <Reads reads={reads.filter((read) => read.line === line)} />
      </div>
    );
  });
  return (
    <details open>
      <summary title={file}>
        <b>{name}</b> {`${file.split('/').at(-1)}:${firstLine}`}
      </summary>
      {rows}
    </details>
  );
}

function Reads({ reads }: { reads: readonly TracedRead[] }): JSX.Element {
  // A line often reads the same value twice.
  const distinct = new Map(reads.map((read) => [read.isCondition ? read.id : read.label + listValues(read), read]));
  return (
    <ul>
      {[...distinct.values()].map((read) => (
        <li key={read.id} class={read.isCondition ? 'condition' : undefined}>
          {read.label} <b>{listValues(read)}</b>
        </li>
      ))}
    </ul>
  );
}

/** Formats the values that were read, such as `1 → 2 → 3` for a line that ran three times. */
function listValues({ count, values }: TracedRead): string {
  if (count > values.length) return values.toSpliced(-1, 0, `(${count - values.length} more)`).join(' → ');
  return new Set(values).size === 1 ? values[0]! : values.join(' → ');
}
