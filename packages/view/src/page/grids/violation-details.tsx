/** The side pane's summary of a violation in a log-based protocol: the nodes involved and the events behind it. */
import type { JSX } from 'preact';
import { ListButton, Titled } from '../controls.tsx';
import { textOf } from '../rows.ts';
import type { PageState } from '../state.ts';

export function ViolationDetails({ state }: { state: PageState }): JSX.Element {
  const { events, nodeNames } = state.run.value;
  const violation = state.run.value.violation!;
  const details = state.details.value?.index === violation.eventIndex ? state.details.value : undefined;
  const evidence = events.find(({ index }) => index === violation.evidence && index !== violation.eventIndex);
  const link = (index: number, text: string): JSX.Element => (
    <ListButton key={`${index} ${text}`} onClick={() => state.goTo(index)}>
      <b>{`#${index}`}</b> {text}
    </ListButton>
  );
  const losses = events.flatMap(({ index, story = [] }) =>
    story.filter(({ isLostWrite }) => isLostWrite).map(({ text }) => link(index, text)),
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
      <Titled title="Conflicts with">
        {evidence && <ul>{link(evidence.index, textOf(evidence, true).replaceAll('\n', '; '))}</ul>}
      </Titled>
      <Titled title="Lost in a crash">{losses.length > 0 && <ul>{losses.toReversed()}</ul>}</Titled>
    </section>
  );
}
