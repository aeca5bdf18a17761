/**
 * Lists small edits to a JavaScript module. Stryker provides the edits to expressions and blocks. A missing
 * statement is how a protocol usually goes wrong, and Stryker only deletes calls, so we delete statements ourselves.
 */
import { Instrumenter } from '@stryker-mutator/instrumenter';
import { getLineInfo, parse, type AnyNode, type Position } from 'acorn';
import { full } from 'acorn-walk';

/** A range of characters. `end` is exclusive. */
interface Range {
  readonly start: number;
  readonly end: number;
}

export interface Edit extends Range {
  readonly replacement: string;
}

export interface LocatedEdit extends Edit {
  /** The name of the innermost named function, or an empty string at the top level. */
  readonly scope: string;
  readonly position: Position;
}

/** These replace a message or a table with nonsense. The first run fails, which says nothing about the fuzzing. */
const SKIPPED_MUTATORS = ['ArrayDeclaration', 'ArrowFunction', 'ObjectLiteral', 'StringLiteral'];

type Logger = ConstructorParameters<typeof Instrumenter>[0];
const SILENT = { debug() {}, info() {}, isDebugEnabled: () => false } as unknown as Logger;

/** Returns the edits in source order. Probes and assertions are left alone, because they only observe the protocol. */
export async function listEdits(code: string): Promise<LocatedEdit[]> {
  const edits = await editsFromStryker(code);
  const observers: Range[] = [];
  const functions: (Range & { name: string })[] = [];
  full(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }), (node) => {
    const { start, end } = node;
    const name = nameOfFunction(node);
    if (name !== undefined) functions.push({ start, end, name });
    if (onlyObserves(node)) observers.push(node);
    if (node.type === 'ExpressionStatement') edits.push({ start, end, replacement: ';' });
    if (node.type === 'MemberExpression' && nameOf(node.property) === 'sendWhenDurable')
      edits.push({ start: node.property.start, end, replacement: 'send' });
  });
  return edits
    .filter((edit) => !observers.some((observer) => contains(observer, edit)))
    .sort((left, right) => left.start - right.start)
    .map((edit) => ({
      ...edit,
      // The walk visits inner functions first.
      scope: functions.find((each) => contains(each, edit))?.name ?? '',
      position: getLineInfo(code, edit.start),
    }));
}

async function editsFromStryker(code: string): Promise<Edit[]> {
  const { mutants } = await new Instrumenter(SILENT).instrument([{ name: 'module.js', content: code, mutate: true }], {
    plugins: null,
    legacyDecorators: false,
    ignorers: [],
    excludedMutations: [...SKIPPED_MUTATORS, 'CallExpression'],
  });
  const lineStarts = [0, ...Array.from(code.matchAll(/\n/g), ({ index }) => index + 1)];
  const offsetOf = ({ line, column }: Position): number => lineStarts[line]! + column;
  return mutants
    .filter(({ status }) => status !== 'Ignored')
    .map(({ location, replacement, mutatorName }) => {
      // Stryker edits a syntax tree. As text, `!(a || b)` → `a || b` would regroup the operators around it.
      const mayRegroup = ['LogicalOperator', 'BooleanLiteral'].includes(mutatorName) && replacement.includes(' ');
      const text = mayRegroup ? `(${replacement})` : replacement;
      return { start: offsetOf(location.start), end: offsetOf(location.end), replacement: text };
    });
}

/** Whether a statement does nothing but call a probe or throw an error. */
function onlyObserves(node: AnyNode): boolean {
  if (node.type === 'ThrowStatement') return true;
  if (node.type === 'IfStatement')
    return onlyObserves(node.consequent) && (!node.alternate || onlyObserves(node.alternate));
  if (node.type === 'BlockStatement') {
    const effects = node.body.filter(({ type }) => type !== 'VariableDeclaration');
    return effects.length > 0 && effects.every(onlyObserves);
  }
  if (node.type !== 'ExpressionStatement' || node.expression.type !== 'CallExpression') return false;
  const { callee } = node.expression;
  return callee.type === 'MemberExpression' && nameOf(callee.object) === 'probe';
}

function nameOfFunction(node: AnyNode): string | undefined {
  if (node.type === 'FunctionDeclaration') return node.id?.name;
  const isMember = node.type === 'Property' || node.type === 'MethodDefinition';
  return isMember && node.value.type.endsWith('FunctionExpression') ? nameOf(node.key) : undefined;
}

/** Returns `name` for both `name` and `object.name`. */
function nameOf(node: AnyNode): string | undefined {
  if (node.type === 'MemberExpression') return nameOf(node.property);
  return node.type === 'Identifier' || node.type === 'PrivateIdentifier' ? node.name : undefined;
}

const contains = (outer: Range, inner: Range): boolean => outer.start <= inner.start && inner.end <= outer.end;
