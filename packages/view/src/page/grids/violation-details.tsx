/** The side pane's summary of a violation in a log-based protocol: the nodes involved and the events behind it. */
import type { JSX } from 'preact';
import type { ReportedViolation } from '@barksim/sim-core';
import { textOf } from '../rows.ts';
import type { PageState } from '../state.ts';

interface Props {
  readonly state: PageState;
  readonly violation: ReportedViolation;
}

export function ViolationDetails({ state, violation }: Props): JSX.Element {
  const { events, nodeNames } = state.run.value;
  const details = state.details.value?.index === violation.eventIndex ? state.details.value : undefined;
  const evidence = events.find(({ index }) => index === violation.evidence && index !== violation.eventIndex);
  const losses = events.flatMap(({ index, story = [] }) =>
    story.filter(({ isLostWrite }) => isLostWrite).map(({ text }) => ({ index, text })),
  );
  const link = (index: number, text: string): JSX.Element => (
    <li key={`${index} ${text}`}>
      <button type="button" onClick={() => state.goTo(index)}>
        <b>{`#${index}`}</b> {text}
      </button>
    </li>
  );
  return (
    <section aria-label="Violation">
      {violation.nodes.length > 0 && <h3>Nodes involved</h3>}
      <ul>
        {violation.nodes.map((name) => (
          <li key={name}>
            <b>{name}</b> {details?.nodes[nodeNames.indexOf(name)]}
          </li>
        ))}
      </ul>
      {evidence !== undefined && (
        <>
          <h3>Conflicts with</h3>
          <ul>{link(evidence.index, textOf(evidence, true).replaceAll('\n', '; '))}</ul>
        </>
      )}
      {losses.length > 0 && (
        <>
          <h3>Lost in a crash</h3>
          <ul>{losses.toReversed().map(({ index, text }) => link(index, text))}</ul>
        </>
      )}
    </section>
  );
}
