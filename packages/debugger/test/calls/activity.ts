/** Builds handwritten runs in which `app` calls `db`. Events are 100 ms apart, and the violation is event 100. */
import { findFaultDefinition, type Fault, type ReportedViolation, type TraceLine } from '@barksim/sim-core';
import type { EventMoment, RunActivity, RunCall } from '../../src/model/run-activity.ts';
import { inWords } from '../../src/model/run-event.ts';
import type { RunNodes } from '../../src/model/run-nodes.ts';
import type { FactsOfRun } from '../../src/story/facts/facts.ts';
import { listFacts } from '../../src/story/facts/list-facts.ts';
import type { ComposedStory } from '../../src/story/compose-story.ts';
import type { Narration } from '../../src/model/narration.ts';
import type { RunModel } from '../../src/model/run-model.ts';
import { Steps } from '../../src/story/facts/steps.ts';
import { findReportedValues } from '../../src/story/facts/values.ts';

const NODES = ['app', 'db', 'other'];

export const at = (eventIndex: number): EventMoment => ({ eventIndex, atMicros: eventIndex * 100_000 });
export const place = (line: number, file = 'app.js') => ({ file, line });
export const ok = (index: number, body = '') => ({
  end: { ...at(index), outcome: '200', statusCode: 200, isFailed: false, reply: { body } },
});
export const failed = (index: number, outcome = 'ECONNRESET') => ({ end: { ...at(index), outcome, isFailed: true } });

export type CallChanges = { readonly [Field in keyof RunCall]?: RunCall[Field] | undefined };

/** Returns a request that arrives immediately. It has no reply unless the overrides add one. */
export function call(start: number, title: string, changes: CallChanges = {}): RunCall {
  const route = { node: 'app', target: 'db', protocol: 'http', replies: 'status' };
  const content = { title, kind: title, isRead: title.startsWith('GET'), request: { body: '' } };
  return { id: `c${start}`, ...route, ...content, start: at(start), arrival: at(start), ...changes } as RunCall;
}

/** Returns a file operation with a title such as `rename a b`. */
export function fileCall(index: number, title: string, changes: CallChanges = {}): RunCall {
  const [action, path, to] = title.split(' ');
  const file = { action, path, to } as RunCall['file'];
  const end = { ...at(index), outcome: 'ok', status: '', isFailed: false };
  return call(index, title, { node: 'db', protocol: 'file', isLocal: true, file, end, ...changes });
}

export function traced(i: number, kind: string, fields: object = {}): TraceLine {
  return { i, atMicros: at(i).atMicros, kind, node: 'db', ...fields } as TraceLine;
}

/** By default, the fault is on `db`. */
export function fault(index: number, kind: string, until: number, fields: object = { nodes: [1] }): TraceLine {
  return traced(index, 'fault', {
    node: '',
    type: kind,
    data: { kind, at: at(index).atMicros, until: at(until).atMicros, ...fields },
  });
}

export interface Happenings extends Partial<RunActivity> {
  /** The black box nodes. Log lines that start with `applied` count as routine. */
  readonly blackBoxes?: readonly string[];
  readonly trace?: readonly TraceLine[];
  readonly violation?: Partial<ReportedViolation>;
}

export function runOf({ trace = [], violation, blackBoxes = [], ...given }: Happenings): FactsOfRun {
  const activity = { calls: [], output: [], crashes: [], exits: [], ...given };
  const events = [...new Set([...trace.map(({ i }) => i), 100])].map((index) => {
    const [header = traced(index, 'timer'), ...lines] = trace.filter(({ i }) => i === index);
    return { header, lines };
  });
  const nodes = {
    blackBoxes,
    isUsualLine: (kind: string) => kind.startsWith('applied'),
    narratorOf: () => ({ piece: (data: unknown) => data }),
    definitionOf: ({ kind }: Fault) => findFaultDefinition(kind),
    targetsOf: (plan: { nodes?: number[] }) => plan.nodes?.map((node) => NODES[node]) ?? [],
  };
  return withoutSteps({
    facts: listFacts(events, activity, nodes as unknown as RunNodes),
    violation: { property: 'p', expected: 'e', seen: 'wrong', nodes: [], ...at(100), ...violation },
    nodeNames: NODES,
    blackBoxes,
    tester: undefined,
    activity,
  });
}

/** Completes a run that ends at its violation, and whose nodes are processes that don't expose any state. */
export function withoutSteps<Run extends Omit<FactsOfRun, 'steps' | 'values'>>(run: Run): Run & FactsOfRun {
  const { violation, activity, nodeNames: names, blackBoxes } = run;
  const timeline = { endMicros: violation.atMicros, plan: {}, firstRuleBreaks: [] };
  const nodes = { names, blackBoxes, narratorOf: () => ({ piece() {} }) };
  const model = { violation, activity, timeline, nodes } as unknown as RunModel;
  const narration = { events: [], sentences: [], clients: new Set(), eventAt() {} } as unknown as Narration;
  return { ...run, steps: new Steps(model, narration), values: findReportedValues(violation, names) };
}

export function linesOf({ lines }: ComposedStory): string[] {
  return lines.map((line) => `#${line.eventIndex} ${inWords(line)}`);
}
