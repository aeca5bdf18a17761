/** The built-in property `process/answers`. */
import type { NodeView, Property } from '@barksim/authoring';
import { formatMicros } from '@barksim/sim-core';
import { findUnansweredRequest, type ProcessState } from './process-program.ts';

const RULE = 'process/answers';

export const ANSWERS: Property = {
  name: RULE,
  expected: 'when all faults are over, each process answers its HTTP requests (disable this rule for long polling)',
  isChecked: 'at the end',
  applies: ({ view }, { durationMicros }) => view.nowMicros >= durationMicros,
  check(groups: Readonly<Record<string, NodeView<ProcessState> | readonly NodeView<ProcessState>[]>>, _moment, run) {
    const { faultsEndMicros, durationMicros, isOn } = run;
    // Requests from the last moments may still be in progress.
    const untilMicros = (faultsEndMicros + durationMicros) / 2;
    const nodes = Object.entries(groups).flatMap(([group, members]) => (isOn(RULE, group) ? members : []));
    for (const { id, name, state, isUp, clockMicros } of nodes) {
      const request = isUp ? findUnansweredRequest(state, faultsEndMicros, untilMicros) : undefined;
      if (request === undefined) continue;
      const waited = formatMicros(clockMicros - request.receivedMicros);
      return { seen: `${name} has not answered ${request.name} for ${waited}`, nodes: [id] };
    }
    return undefined;
  },
};
