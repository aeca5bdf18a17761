/** The side pane, which shows the selected event's state changes, causes and message, and the resulting node state. */
import type { JSX } from 'preact';
import { describePosition, type OverviewEvent } from '@barksim/debugger';
import { formatMicros } from '@barksim/sim-core';
import { ListButton, Titled, withEventLinks } from './controls.tsx';
import { ViolationDetails } from './grids/violation-details.tsx';
import { HandlerCode } from './handler/handler-code.tsx';
import { textOf } from './rows.ts';
import { CallDetails, CallsInProgress } from './service/calls.tsx';
import { DamagedFiles } from './service/files.tsx';
import { SourceExcerpt } from './service/source.tsx';
import type { PageState } from './state.ts';
import { WhatIf } from './what-if.tsx';

const MAX_ENTRIES = 200;

export function Details({ state }: { state: PageState }): JSX.Element {
  const event = state.event.value;
  const { violation } = state.run.value;
  if (event === undefined) return <aside aria-label="Selected event" />;
  const isService = state.isService.value;
  const isLogViolation = state.hasLogs.value && violation?.eventIndex === event.index;
  const selected = state.service.call.value;
  // An incidental file write rarely explains a log violation, so hide it unless the panes are open.
  const hidesCall = isLogViolation && selected?.file !== undefined && state.service.isFolded.value;
  const call = hidesCall ? undefined : selected;
  const position = `Event ${describePosition(event.index, state.tab.value.events)} at ${formatMicros(event.atMicros)}`;
  const text = textOf(event, isService || state.level.value === 'story') || (violation?.seen ?? '');
  const printed = state.service.items.value.output.filter(({ eventIndex }) => eventIndex === event.index);
  const output = isService ? printed.map(({ text }) => text).join('\n') : (event.output ?? '');
  const internals = <Internals state={state} event={event} />;
  return (
    <aside aria-label="Selected event" tabIndex={0}>
      <h2>{withEventLinks(text, (target) => state.goTo(target))}</h2>
      <p class="meta">{isService ? position : `${position}: ${nameEvent(event)}`}</p>
      <SourceExcerpt state={state} />
      {isLogViolation && <ViolationDetails state={state} />}
      <DamagedFiles state={state} />
      <HandlerCode key={event.index} state={state} eventIndex={event.index} />
      {call !== undefined && <CallDetails state={state} call={call} />}
      {state.canBranch && <WhatIf state={state} event={event} />}
      <Titled title="Output">{output !== '' && <pre>{output}</pre>}</Titled>
      <CallsInProgress state={state} />
      {isService ? (
        <details>
          <summary>Packets, connections and timers</summary>
          {internals}
        </details>
      ) : (
        internals
      )}
    </aside>
  );
}

/** Shows the event's low-level details, such as state changes, payload and disk contents. */
function Internals({ state, event }: { state: PageState; event: OverviewEvent }): JSX.Element | null {
  const { events, nodeNames } = state.run.value;
  if (state.details.value?.index !== event.index) return null;
  const { changes, reasons, nodes, payload, state: nodeState, disk } = state.details.value;
  const textAt = (index: number): string => {
    const earlier = events[index - events[0]!.index];
    return earlier === undefined ? '' : textOf(earlier).replaceAll('\n', '; ');
  };
  const changeRows = changes.map(({ path, before, after }) => (
    <tr key={path}>
      <th scope="row">{path}</th>
      <td>
        {before !== undefined && <del>{before}</del>} {after !== undefined && <ins>{after}</ins>}
      </td>
    </tr>
  ));
  const reasonItems = reasons.map(({ index, relation }) => (
    <ListButton key={index} onClick={() => state.goTo(index)}>
      <b>{`#${index}`}</b> {textAt(index)} <small>{relation}</small>
    </ListButton>
  ));
  const nodeItems = nodes.map((text, node) => (
    <li key={node} hidden={text === ''}>
      <b>{nodeNames[node]}</b> {text}
    </li>
  ));
  return (
    <>
      <Titled title={`Changes in ${event.node}`}>
        {changes.length > 0 && (
          <table>
            <tbody>{changeRows}</tbody>
          </table>
        )}
      </Titled>
      <Titled title="Depends on">{reasons.length > 0 && <ul>{reasonItems}</ul>}</Titled>
      <Titled title="Nodes">{nodes.some((text) => text !== '') && <ul>{nodeItems}</ul>}</Titled>
      <Titled title={event.kind === 'message' ? 'Message' : 'Data'}>
        {payload !== undefined && <Fields value={payload} />}
      </Titled>
      <Titled title={`${event.node} state`}>{nodeState !== undefined && <Fields value={nodeState} />}</Titled>
      <Titled title={`${event.node} disk`}>{disk.length > 1 && <pre>{disk.join('\n')}</pre>}</Titled>
    </>
  );
}

function nameEvent({ kind, type, arrival }: OverviewEvent): string {
  if (arrival !== undefined) return `${arrival.name} from ${arrival.from}`;
  return type === undefined ? kind : `${kind} ${type}`;
}

/** Lists the entries of an object or array. Nested values expand on click. */
function Fields({ value }: { value: unknown }): JSX.Element {
  if (typeof value !== 'object' || value === null) return <div class="fields">{JSON.stringify(value)}</div>;
  const entries = Object.entries(value);
  return (
    <div class="fields">
      {entries.slice(0, MAX_ENTRIES).map(([key, entry]) => (
        <Field key={key} name={key} value={entry} />
      ))}
      {entries.length > MAX_ENTRIES && <div>{`and ${entries.length - MAX_ENTRIES} more`}</div>}
    </div>
  );
}

const MAX_INLINE = 44;

function Field({ name, value }: { name: string; value: unknown }): JSX.Element {
  const text = JSON.stringify(value) ?? 'undefined';
  if (typeof value !== 'object' || value === null || text.length <= MAX_INLINE) {
    return (
      <div>
        <span class="key">{name}</span> {text}
      </div>
    );
  }
  return (
    <details>
      <summary>
        <span class="key">{name}</span>{' '}
        {Array.isArray(value) ? `${value.length} entries` : `${text.slice(0, MAX_INLINE)}…`}
      </summary>
      <Fields value={value} />
    </details>
  );
}
