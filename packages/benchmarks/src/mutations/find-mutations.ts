/** Finds small changes to compiled code, and builds them into it so that a switch activates one at a time. */
import { parse, type AnyNode, type Node } from 'acorn';
import { full, fullAncestor, simple } from 'acorn-walk';
import MagicString from 'magic-string';

export interface Mutation {
  readonly start: number;
  readonly end: number;
  /** The function that contains it. */
  readonly scope: string;
  readonly original: string;
  /** Null removes a statement. */
  readonly replacement: string | null;
  /** Whether correct code may evaluate the replacement as well, to learn whether it has another value. */
  readonly isComparable: boolean;
}

/** Instrumented code finds this in the global variable `mutant`. */
export interface Mutant {
  /** Number of the active mutation, or -1. */
  active: number;
  /** Each iteration of a loop takes one. At zero, the loop throws. */
  iterationsLeft: number;
  /** Numbers of the inactive mutations that would have made a difference. A run without one need not be repeated. */
  readonly relevant: Set<number>;
  /** Returns `value`. Notes the mutation as relevant if it would have given another one. */
  compare<T>(number: number, value: T, other: unknown): T;
}

export function newMutant(): Mutant {
  return {
    active: -1,
    iterationsLeft: Infinity,
    relevant: new Set(),
    compare(number, value, other) {
      if (value !== other && this.active < 0) this.relevant.add(number);
      return value;
    },
  };
}

const OTHER_OPERATOR: Readonly<Record<string, string>> = {
  '<': '<=',
  '<=': '<',
  '>': '>=',
  '>=': '>',
  '===': '!==',
  '!==': '===',
  '+': '-',
  '-': '+',
  '*': '/',
  '&&': '||',
  '||': '&&',
};

/** Notes and coverage do not affect a run. */
const ONLY_REPORTS = /^(host\.probe\.|narrate\()/;

function parseModule(source: string): Node {
  return parse(source, { ecmaVersion: 'latest', sourceType: 'module' });
}

/** Finds the mutations inside of functions: another operator, a constant condition, a changed literal, no statement. */
export function findMutations(source: string): Mutation[] {
  const mutations: Mutation[] = [];
  const text = ({ start, end }: Node): string => source.slice(start, end);
  fullAncestor(parseModule(source), (visited, _state, ancestors) => {
    const scope = scopeOf(ancestors as AnyNode[]);
    if (scope === undefined || ancestors.some((outer) => ONLY_REPORTS.test(text(outer)))) return;
    const add = (at: Node, replacement: string | null, isComparable = false): void =>
      void mutations.push({ start: at.start, end: at.end, scope, original: text(at), replacement, isComparable });
    const node = visited as AnyNode;
    if (node.type === 'IfStatement' || node.type === 'ConditionalExpression') {
      add(node.test, 'true', true);
      add(node.test, 'false', true);
    } else if (
      (node.type === 'BinaryExpression' || node.type === 'LogicalExpression') &&
      node.operator in OTHER_OPERATOR
    ) {
      add(
        node,
        `(${text(node.left)}) ${OTHER_OPERATOR[node.operator]} (${text(node.right)})`,
        node.type === 'BinaryExpression' && isPure(node),
      );
    } else if (node.type === 'UnaryExpression' && node.operator === '!') {
      add(node, text(node.argument));
    } else if (node.type === 'Literal' && (typeof node.value === 'boolean' || typeof node.value === 'number')) {
      add(node, String(typeof node.value === 'boolean' ? !node.value : node.value + 1));
    } else if (node.type === 'ExpressionStatement') {
      add(node, null);
    }
  });
  return mutations;
}

function isPure(expression: Node): boolean {
  let hasEffect = false;
  full(expression, ({ type }) => void (hasEffect ||= /^(Call|New|Assignment|Update|Yield)Expression$/.test(type)));
  return !hasEffect;
}

function scopeOf(ancestors: readonly AnyNode[]): string | undefined {
  for (const node of ancestors.toReversed()) {
    if (node.type === 'FunctionDeclaration') return node.id?.name;
    if (node.type === 'Property' && node.method && node.key.type === 'Identifier') return node.key.name;
  }
  return undefined;
}

/** Returns code with all these mutations, by number. V8 then optimizes it once, and not once for each of them. */
export function instrument(source: string, mutations: readonly (readonly [number, Mutation])[]): string {
  const wrappers = mutations.map(([number, { start, end, replacement, isComparable }]) => {
    if (replacement === null)
      return {
        start,
        end,
        before: `{ if (mutant.compare(${number}, mutant.active !== ${number}, mutant)) `,
        after: ' }',
      };
    // No value equals `mutant`, so it is enough that the code is reached.
    const after = `), (${isComparable ? replacement : 'mutant'})))`;
    return {
      start,
      end,
      before: `(mutant.active === ${number} ? (${replacement}) : mutant.compare(${number}, (`,
      after,
    };
  });
  const limit = ({ body: { start, end } }: { readonly body: Node }): void =>
    void wrappers.push({
      start,
      end,
      before: "{ if (--mutant.iterationsLeft < 0) throw new Error('endless loop'); ",
      after: ' }',
    });
  simple(parseModule(source), { ForStatement: limit, ForOfStatement: limit, WhileStatement: limit });
  const code = new MagicString(source);
  const innerFirst = wrappers.toSorted((left, right) => left.end - left.start - (right.end - right.start));
  for (const { start, end, before, after } of innerFirst) code.prependRight(start, before).appendLeft(end, after);
  return code.toString();
}
