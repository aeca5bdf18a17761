/** The table of requests, queries and file operations, and the detail view for the selected one. */
import type { JSX } from 'preact';
import { formatBody, type RunCall, type RunOverview } from '@barksim/debugger';
import { Link, ListButton, Marked } from '../controls.tsx';
import type { PageState } from '../state.ts';
import { durationOf, outcomeOf, isFault, isHitIn } from './activity.ts';
import { ItemTable } from './item-table.tsx';

export function CallTable({ state }: { state: PageState }): JSX.Element {
  const { service, words, run } = state;
  // Check all calls, not just the matching ones, so that the columns don't shift during a search.
  const hasTransactions = service.items.value.calls.some(({ transaction }) => transaction !== undefined);
  return (
    <ItemTable
      label="Requests"
      columns={['Nodes', ...(hasTransactions ? ['Transaction'] : []), 'Request', 'Status', 'Duration']}
      items={service.found.value.calls}
      index={state.event.value!.index}
      momentOf={({ start }) => start}
      isSelected={(call) => call === service.call.value}
      onSelect={(call) => service.selectCall(call)}
      cellsOf={(call) => (
        <>
          <td class="of-nodes">{nodesOf(call)}</td>
          {hasTransactions && <td class="of-transaction">{call.transaction}</td>}
          <td class={call.file ? 'minor' : undefined} title={call.title}>
            <span class="clamped">
              <Marked text={call.title} words={words.value} />
            </span>
            {call.fault !== undefined && <em>{describeFault(call)}</em>}
          </td>
          <td class="of-status">
            <Outcome call={call} run={run.value} />
          </td>
          <td class="of-duration">{durationOf(call, run.value)}</td>
        </>
      )}
    />
  );
}

function nodesOf({ node, target, isPushed }: RunCall): string {
  return node === target ? node : `${node} ${isPushed === true ? '←' : '→'} ${target}`;
}

function describeFault({ node, fault }: RunCall): string {
  return `Fault: ${node} ${fault}`;
}

function Outcome({ call, run }: { call: RunCall; run: RunOverview }): JSX.Element {
  const text = outcomeOf(call, run);
  const endedClass = call.end?.isFailed ? 'bad' : undefined;
  return (
    <span class={call.end === undefined ? 'busy' : endedClass} title={text}>
      {text}
    </span>
  );
}

export function CallDetails({ state, call }: { state: PageState; call: RunCall }): JSX.Element {
  const { service, words, run } = state;
  const { file, title, request, start, arrival, end, fault, transaction } = call;
  const reply = end?.reply ?? call.partialReply;
  const parent = service.items.value.calls.find(({ id }) => id === call.parent);
  const moments = call.isLocal ? [] : Object.entries({ sent: start, arrived: arrival, ended: end });
  const event = state.event.value;
  const isFaultInHeading = event !== undefined && isFault(event) && isHitIn(event, call);
  const requestHeading = file ? 'File' : 'Request';
  const replyHeading = call.replies === 'unknown' ? `Next data from ${call.target}` : 'Reply';
  // For a query or command, the title would only repeat the body.
  const hasTitle = request.body === '' || call.isCommand !== true;
  return (
    <section aria-label="Selected request">
      <h3>{call.isSql ? 'Query' : requestHeading}</h3>
      <p class="meta">
        {nodesOf(call)}
        {transaction !== undefined && ` · transaction ${transaction}`}
        {moments.map(
          ([name, moment]) =>
            moment !== undefined && (
              <span key={name}>
                {` · ${name} `}
                <Link onClick={() => service.select(moment.eventIndex, { call })}>{`#${moment.eventIndex}`}</Link>
              </span>
            ),
        )}
        {parent !== undefined && (
          <>
            {' · for '}
            <Link onClick={() => service.selectCall(parent)}>{parent.title}</Link>
          </>
        )}
      </p>
      {hasTitle && <pre class="title">{title}</pre>}
      <Content call={call} content={request} words={words.value} />
      {fault !== undefined && !isFaultInHeading && <p class="busy">{describeFault(call)}</p>}
      <h3>{file ? 'Result' : replyHeading}</h3>
      <pre class="title">
        <Outcome call={call} run={run.value} /> <small>{durationOf(call, run.value)}</small>
      </pre>
      {reply !== undefined && <Content call={call} content={reply} words={words.value} />}
    </section>
  );
}

/** The maximum number of in-progress calls to list for an event. */
const MAX_IN_PROGRESS = 8;

export function CallsInProgress({ state: { service, run } }: { state: PageState }): JSX.Element | null {
  const calls = service.callsInProgress.value.filter((call) => call !== service.call.value);
  if (calls.length === 0) return null;
  return (
    <section aria-label="In progress">
      <h3>In progress</h3>
      <ul>
        {calls.slice(0, MAX_IN_PROGRESS).map((call) => (
          <ListButton key={call.id} onClick={() => service.selectCall(call)}>
            <b>{`#${call.start.eventIndex}`}</b> {call.title}{' '}
            <small>{nodesOf(call) + (call.end?.isFailed === true ? ', later' : '')}</small>{' '}
            {call.end?.isFailed !== false && <Outcome call={call} run={run.value} />}
          </ListButton>
        ))}
        {calls.length > MAX_IN_PROGRESS && <li>{`and ${calls.length - MAX_IN_PROGRESS} more`}</li>}
      </ul>
    </section>
  );
}

interface ContentProps {
  readonly call: RunCall;
  readonly content: RunCall['request'];
  readonly words: readonly string[];
}

function Content({ call, content, words }: ContentProps): JSX.Element {
  const { head = '', wholeBytes } = content;
  const body = formatBody(call, content);
  const atLeast = content !== call.request && call.end === undefined ? 'at least ' : '';
  return (
    <>
      {body !== '' && (
        <pre class="body">
          <Marked text={body} words={words} />
        </pre>
      )}
      {wholeBytes !== undefined && (
        <p class="busy">{`Truncated. The full body is ${atLeast}${wholeBytes.toLocaleString('en')} bytes.`}</p>
      )}
      {head !== '' && (
        <details open={words.some((word) => head.toLowerCase().includes(word))}>
          <summary>Headers</summary>
          <pre>
            <Marked text={head} words={words} />
          </pre>
        </details>
      )}
    </>
  );
}
