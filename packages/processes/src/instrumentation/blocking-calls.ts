/**
 * Rewrites a module's functions that call `Atomics.wait` so that they can pause (see `threads/pauses.ts`). An async
 * function awaits the call. Any other function has its body turned into a generator, and functions that call it by name
 * are rewritten in the same way. Line numbers are preserved.
 */
import { parse, type AnyNode, type CallExpression } from 'acorn';
import { ancestor } from 'acorn-walk';
import { ignoringErrors } from '../cache-directory.ts';
import { applyWraps, type Wrap } from './wraps.ts';

/** The variable through which rewritten code calls the helpers that pause a thread in `Atomics.wait`. */
export const PAUSES_NAME = '__barksim_pauses__';

/** Functions that pass a callback to the event loop, which ignores its result. */
const TAKES_LISTENER = /(?:^|\.)(?:on|once|addListener|addEventListener|set(?:Timeout|Interval|Immediate))$/;
const SCOPES = /Function|^(?:Program|PropertyDefinition|StaticBlock)$/;

/** A function, or the top level of the module. */
interface Scope {
  readonly node: AnyNode;
  readonly parent: AnyNode | undefined;
  readonly calls: CallExpression[];
}

/** Makes `Atomics.wait` calls pausable. For an ES module, `topLevel` is `async` if imported, `required` otherwise. */
export function compileBlockingCalls(code: string, topLevel: 'async' | 'commonjs' | 'required'): string {
  if (!code.includes('Atomics.wait(')) return code;
  const textOf = ({ start, end }: AnyNode): string => code.slice(start, end);
  const scopes = findScopes(code, topLevel === 'async');
  const calls = scopes.flatMap((scope) => scope.calls);
  const isListener = ({ node, parent }: Scope, name: string | undefined): boolean => {
    if (parent?.type === 'AssignmentExpression') return textOf(parent.left).endsWith('.onmessage');
    if (calls.some(({ callee }) => textOf(callee) === name)) return false;
    const isPassed = (call: CallExpression): boolean =>
      call.arguments.some((each) => each === node || textOf(each) === name);
    return calls.some((call) => TAKES_LISTENER.test(textOf(call.callee)) && isPassed(call));
  };

  const wraps: Wrap[] = [];
  const generators = new Set<Scope>();
  // The set grows during the loop.
  const blockingNames = new Set(['Atomics.wait']);
  for (const blockingName of blockingNames) {
    for (const scope of scopes) {
      const blocking = scope.calls.filter(({ callee }) => textOf(callee) === blockingName);
      if (blocking.length === 0) continue;
      const { node } = scope;
      const isAsync = node.type === 'Program' ? topLevel === 'async' : 'async' in node && node.async;
      const canYield = node.type === 'Program' ? topLevel === 'commonjs' : canBeGenerator(node, textOf(node));
      if (!isAsync && !canYield) continue;
      wraps.push(...blocking.flatMap((call) => wrapCall(call, isAsync)));
      if (isAsync || generators.has(scope)) continue;
      generators.add(scope);
      const name = nameOf(scope);
      if (name !== undefined) blockingNames.add(name);
      wraps.push(wrapBody(node, code.length, isListener(scope, name)));
    }
  }
  return applyWraps(code, wraps);
}

/** Returns the scopes that contain calls, or an empty list if the code can't be parsed. */
function findScopes(code: string, allowAwaitOutsideFunction: boolean): Scope[] {
  const options = { ecmaVersion: 'latest', allowReturnOutsideFunction: true, allowAwaitOutsideFunction } as const;
  const program = ignoringErrors(() => parse(code, options));
  if (program === undefined) return [];
  const scopes = new Map<AnyNode, Scope>();
  ancestor(program, {
    CallExpression(call, _state, ancestors) {
      const path = ancestors as AnyNode[];
      const at = path.findLastIndex(({ type }) => SCOPES.test(type));
      const node = path[at]!;
      const isInParameter = 'params' in node && call.start < node.body.start;
      if (isInParameter || call.optional) return;
      scopes.getOrInsert(node, { node, parent: path[at - 1], calls: [] }).calls.push(call);
    },
  });
  return [...scopes.values()];
}

function canBeGenerator(node: AnyNode, text: string): boolean {
  if (!('params' in node) || node.generator || /\b(?:super|new\.target)\b/.test(text)) return false;
  return node.type !== 'ArrowFunctionExpression' || !/\barguments\b/.test(text);
}

function nameOf({ node, parent }: Scope): string | undefined {
  if (parent?.type === 'VariableDeclarator' && parent.id.type === 'Identifier') return parent.id.name;
  return node.type === 'FunctionDeclaration' ? node.id?.name : undefined;
}

function wrapCall({ start, end, callee }: CallExpression, isAsync: boolean): Wrap[] {
  const before = `${PAUSES_NAME}.value(${isAsync ? '' : 'yield '}`;
  return [
    { start, end, before, after: isAsync ? ` ?? await ${PAUSES_NAME}.takePause())` : ')' },
    { start: callee.start, end: callee.end, before: `${PAUSES_NAME}.${isAsync ? 'start' : 'defer'}(`, after: ')' },
  ];
}

function wrapBody(node: AnyNode, codeLength: number, isListener: boolean): Wrap {
  const run = `${PAUSES_NAME}.run(function* () {`;
  // The main module can pause like a listener, because no caller is waiting for its result.
  if (!('params' in node))
    return { start: 0, end: codeLength, before: run, after: `\n}.call(this), module.id === '.');` };
  const { type, start, end } = node.body;
  const invoke = node.type === 'ArrowFunctionExpression' ? 'call(this)' : 'apply(this, arguments)';
  const after = `}.${invoke}, ${isListener})`;
  if (type === 'BlockStatement') return { start: start + 1, end: end - 1, before: `return ${run}`, after };
  return { start, end, before: `${run} return `, after };
}
