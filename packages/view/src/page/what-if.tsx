/** Offers "what if" changes for the selected event. Each one runs as a new branch. */
import type { BranchChange, OverviewEvent, RunOverview } from '@barksim/debugger';
import type { JSX } from 'preact';
import type { PageState } from './state.ts';

const DELAY_MICROS = 200_000;

export function WhatIf({ state, event }: { state: PageState; event: OverviewEvent }): JSX.Element | null {
  const changes = changesAt(event, state.run.value);
  if (changes.length === 0) return null;
  return (
    <section class="what-if">
      <h3>What if …</h3>
      {changes.map(([question, change]) => (
        <button key={question} type="button" disabled={state.isBusy.value} onClick={() => void state.branch(change)}>
          {`… ${question}?`}
        </button>
      ))}
    </section>
  );
}

function changesAt(
  { index: event, kind, node, arrival, atMicros, type }: OverviewEvent,
  { nodeNames, faults }: RunOverview,
): readonly (readonly [question: string, change: BranchChange])[] {
  if (kind === 'fault') {
    const fault = faults.find((other) => other.atMicros === atMicros && other.kind === type);
    return fault === undefined ? [] : [['this fault had not occurred', { action: 'without', fault: fault.position }]];
  }
  if (node === undefined) return [];
  const crash = [`${node} had crashed here`, { action: 'crash', event, node: nodeNames.indexOf(node) }] as const;
  if (arrival !== undefined && arrival.from !== node) {
    return [
      ['this message had been lost', { action: 'drop', event }],
      ['it had arrived 0.2 s later', { action: 'delay', event, delayMicros: DELAY_MICROS }],
      crash,
    ];
  }
  if (kind === 'timer') {
    return [
      ['this timer had not fired', { action: 'drop', event }],
      ['it had fired 0.2 s later', { action: 'delay', event, delayMicros: DELAY_MICROS }],
      crash,
    ];
  }
  return [crash];
}
