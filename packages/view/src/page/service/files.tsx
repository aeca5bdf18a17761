/** Shows a node's files before and after each crash. */
import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { formatJson, isJson, type CrashedFile, type RunCrash } from '@barksim/debugger';
import { formatMicros } from '@barksim/sim-core';
import { Link, ListButton, Marked, Titled } from '../controls.tsx';
import type { PageState } from '../state.ts';
import { describeChange, splitAtDifference } from './activity.ts';

/** The number of characters of context to show on each side of a change in a long file. */
const CONTEXT = 200;

export function FilesPane({ state }: { state: PageState }): JSX.Element {
  const { service, words, event } = state;
  return (
    <>
      {service.found.value.crashes.map((crash) => (
        <section
          key={`${crash.eventIndex} ${crash.node} ${crash.loss}`}
          class={crash.eventIndex === event.value?.index ? 'crash current' : 'crash'}
        >
          <button type="button" onClick={() => service.select(crash.eventIndex)}>
            <small>
              <b>{`#${crash.eventIndex}`}</b> {formatMicros(crash.atMicros)}
            </small>{' '}
            {describeCrash(crash)}
          </button>
          {crash.files.map((file) => (
            <FileChange key={file.path} file={file} words={words.value} />
          ))}
        </section>
      ))}
    </>
  );
}

function describeCrash({ node, loss }: RunCrash): string {
  return loss === 'power' ? `${node} loses power` : `${node} exits, but its writes survive in the page cache`;
}

function FileChange({ file, words }: { file: CrashedFile; words: readonly string[] }): JSX.Element {
  // Format both versions or neither, because formatting only one would create spurious differences.
  const canFormat = [file.before, file.after].every((text) => text === null || text === '' || isJson(text));
  const format = (text: string | null): string | null => (canFormat && text !== null ? formatJson(text) : text);
  const before = format(file.before);
  const after = format(file.after);
  const isChanged = file.before !== file.after;
  const [isUnfolded, setUnfolded] = useState(false);
  const shared = (text: string, place: 'start' | 'end'): JSX.Element => {
    if (!isChanged || isUnfolded || words.length > 0 || text.length <= 2 * CONTEXT)
      return <Marked text={text} words={words} />;
    const fold = (
      <Link onClick={() => setUnfolded(true)}>
        {`${(text.length - CONTEXT).toLocaleString('en')} unchanged characters`}
      </Link>
    );
    return <>{place === 'start' ? [fold, `\n…${text.slice(-CONTEXT)}`] : [`${text.slice(0, CONTEXT)}…\n`, fold]}</>;
  };
  const side = (title: string, text: string | null, other: string | null, Differing: 'del' | 'ins'): JSX.Element => {
    const [start, differing, end] = splitAtDifference(text ?? '', other ?? '');
    return (
      <figure aria-label={title}>
        <figcaption>{title}</figcaption>
        <pre class="body">
          {(text ?? '') === '' && <i>{text === null ? 'does not exist' : 'empty'}</i>}
          {shared(start, 'start')}
          {differing !== '' && (
            <Differing>
              <Marked text={differing} words={words} />
            </Differing>
          )}
          {shared(end, 'end')}
        </pre>
      </figure>
    );
  };
  return (
    <details open={isChanged || words.length > 0}>
      <summary>
        <code>{file.path}</code> <small class={isChanged ? 'bad' : undefined}>{describeChange(file)}</small>
      </summary>
      <div class="sides">
        {side(isChanged ? 'Before' : 'Before and after', before, after, 'del')}
        {isChanged && side('After', after, before, 'ins')}
      </div>
    </details>
  );
}

/** Lists the files damaged by the selected event. */
export function DamagedFiles({ state: { service } }: { state: PageState }): JSX.Element {
  const items = service.damagedFiles.value.map((file, position) => (
    <ListButton key={position} onClick={() => service.showPane('crashes')}>
      <code>{file.path}</code> <span class="bad">{describeChange(file)}</span>
    </ListButton>
  ));
  return <Titled title="Files">{items.length > 0 && <ul>{items}</ul>}</Titled>;
}
