/** Finds the expressions that explain what a line did: its conditions and the values that it reads. */
import type { AnyNode } from 'acorn';

export interface ReadSite {
  readonly node: AnyNode;
  /** The expression's source code. Conditions and return values use a keyword instead, such as `if` or `return`. */
  readonly label: string;
  readonly isCondition: boolean;
}

const KEYWORDS: Readonly<Record<string, string>> = {
  IfStatement: 'if',
  ConditionalExpression: '?',
  WhileStatement: 'while',
  DoWhileStatement: 'while',
  ForStatement: 'for',
};

const READ = /^(?:Identifier|(?:Member|Chain|Call|Await)Expression)$/;
/** Operator expressions, such as `a < b`. Their results are only recorded when a function returns them. */
const COMPUTED = /^(?:Binary|Logical|Unary)Expression$/;
/** Matches the prefixes and suffixes that bundlers add to identifiers, such as `__vite_ssr_import_0__.` and `$1`. */
const COMPILED = /\(0,\s*__vite_ssr_import_\d+__\.([\w$]+)\)|__vite_ssr_import_\d+__\.|\b\$\d+\b/g;
const MAX_LABEL_LENGTH = 48;

/** Returns the conditions and reads to instrument among an AST node's children. */
export function findReadSites(parent: AnyNode, code: string): ReadSite[] {
  const keyword = KEYWORDS[parent.type];
  const test = keyword !== undefined && 'test' in parent ? parent.test : undefined;
  const isReturning = parent.type === 'ReturnStatement' || parent.type === 'ArrowFunctionExpression';
  const reads = [test, ...listOperands(parent)]
    .filter((node) => node !== undefined && node !== null)
    .map(withoutParentheses)
    .filter(({ type }) => READ.test(type) || (isReturning && COMPUTED.test(type)))
    .map((node) => ({ node, label: READ.test(node.type) ? labelOf(node, code) : 'return', isCondition: false }));
  return test ? [...reads, { node: test, label: keyword!, isCondition: true }] : reads;
}

/** Returns the children that are only used for their value, and so can safely be wrapped in a function call. */
function listOperands(node: AnyNode): readonly (AnyNode | null | undefined)[] {
  switch (node.type) {
    case 'BinaryExpression':
    case 'LogicalExpression':
      return [node.left, node.right];
    case 'AssignmentExpression':
    case 'ForInStatement':
    case 'ForOfStatement':
      return [node.right];
    case 'UnaryExpression':
      return node.operator === 'delete' || node.operator === 'typeof' ? [] : [node.argument];
    case 'ReturnStatement':
    case 'SpreadElement':
      return [node.argument];
    case 'CallExpression': {
      const receiver = node.callee.type === 'MemberExpression' ? node.callee.object : undefined;
      return receiver && !mayEndChain(receiver) ? [receiver, ...node.arguments] : node.arguments;
    }
    case 'NewExpression':
      return node.arguments;
    case 'MemberExpression':
      return node.computed ? [node.property] : [];
    case 'Property':
      return node.shorthand ? [] : [node.value];
    case 'ConditionalExpression':
      return [node.consequent, node.alternate];
    case 'ArrayExpression':
      return node.elements;
    case 'ArrowFunctionExpression':
      return [node.body];
    case 'SwitchStatement':
      return [node.discriminant];
    case 'TemplateLiteral':
      return node.expressions;
    case 'VariableDeclarator':
      return [node.init];
    default:
      return [];
  }
}

/** Whether the node contains a `?.` that could short-circuit the rest of the chain. */
function mayEndChain(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || mayEndChain(node.object);
  return node.type === 'CallExpression' && (node.optional || mayEndChain(node.callee));
}

function withoutParentheses(node: AnyNode): AnyNode {
  return node.type === 'ParenthesizedExpression' ? withoutParentheses(node.expression) : node;
}

/** Returns an expression's source code for display. Long calls are shortened to the function name. */
function labelOf(node: AnyNode, code: string): string {
  if (node.type === 'AwaitExpression') return `await ${labelOf(node.argument, code)}`;
  if (node.type === 'ChainExpression') return labelOf(node.expression, code);
  const written = code.slice(node.start, node.end).replace(COMPILED, '$1');
  const text = written.replace(/\s+/g, ' ').replaceAll('void 0', 'undefined');
  if (text.length <= MAX_LABEL_LENGTH || node.type !== 'CallExpression') return text;
  return `${labelOf(node.callee.type === 'MemberExpression' ? node.callee.property : node.callee, code)}(…)`;
}
