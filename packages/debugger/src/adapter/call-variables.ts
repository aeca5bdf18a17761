/** Presents process calls and console output as variables in the editor. */
import type { CallContent } from '@barksim/wire';
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { RunActivity, RunCall } from '../model/run-activity.ts';
import { describeDuration, linesOf } from '../calls/call-text.ts';
import { formatBody } from '../calls/format-body.ts';
import { variable, type Variables } from './variables.ts';

/** Maximum number of calls or output lines to list. The most recent are kept. */
const MAX_ITEMS = 100;

/** Adds a call's details to the editor's variable tree, and returns their `variablesReference`. */
export function addCall(variables: Variables, call: RunCall): number {
  const { title, node, target, end, fault, parent, request, partialReply } = call;
  const text = (name: string, lines: readonly string[]): DebugProtocol.Variable => ({
    name,
    value: lines.map((line) => line.trim()).join(' '),
    variablesReference:
      lines.length < 2 ? 0 : variables.add(() => lines.map((line, at) => variable(String(at + 1), line))),
  });
  const content = (name: string, shown: CallContent | undefined): DebugProtocol.Variable[] => [
    text(`${name} headers`, linesOf(shown?.head ?? '')),
    text(name, shown === undefined ? [] : linesOf(formatBody(call, shown))),
  ];
  return variables.add(() =>
    [
      variable('call', title),
      variable('nodes', `${node} -> ${target}`),
      variable('outcome', end?.outcome ?? 'no reply'),
      variable('took', describeDuration(call)),
      variable('fault', fault === undefined ? '' : `${node} ${fault}`),
      variable('handling', parent ?? ''),
      ...content('request', request),
      ...content('reply', end?.reply ?? partialReply),
    ].filter(({ value }) => value !== ''),
  );
}

/** Lists the calls made up to `event`, newest first. Returns the list's `variablesReference`, or 0 if it's empty. */
export function addCalls(variables: Variables, { calls }: RunActivity, event: number): number {
  const started = calls.filter(({ start }) => start.eventIndex <= event).slice(-MAX_ITEMS);
  const describe = (call: RunCall): DebugProtocol.Variable => ({
    name: call.id,
    value: `${call.node} -> ${call.target}  ${call.title}  ${call.end?.outcome ?? 'no reply'}`,
    variablesReference: addCall(variables, call),
  });
  return started.length === 0 ? 0 : variables.add(() => started.toReversed().map(describe));
}

/** Lists a node's output up to `event`, newest first. Returns the list's `variablesReference`, or 0 if it's empty. */
export function addConsole(variables: Variables, { output }: RunActivity, event: number, node?: string): number {
  const printed = output.filter((line) => line.node === node && line.eventIndex <= event).slice(-MAX_ITEMS);
  if (printed.length === 0) return 0;
  return variables.add(() => printed.toReversed().map(({ eventIndex, text }) => variable(`#${eventIndex}`, text)));
}
