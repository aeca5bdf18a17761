/** Finds the expressions whose values explain what a line has done: its conditions, and the values that it reads. */
import type { AnyNode } from 'acorn';

export interface ReadSite {
  readonly node: AnyNode;
  /** The code of a read, or the keyword of a condition or a result. */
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
/** Such a value is shown only as the result of a function, which may be a decision. */
const COMPUTED = /^(?:Binary|Logical|Unary)Expression$/;
/** The parts that a compiler or a bundler has added to names. */
const COMPILED = /\(0,\s*__vite_ssr_import_\d+__\.([\w$]+)\)|__vite_ssr_import_\d+__\.|\b\$\d+\b/g;
const MAX_LABEL_LENGTH = 48;

/** Returns the sites among the children of a node. */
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

/** Returns the children of which a node only takes the value. Passing them through a function changes no result. */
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

/** Whether the node has a `?.` that also skips what follows it. */
function mayEndChain(node: AnyNode): boolean {
  if (node.type === 'MemberExpression') return node.optional || mayEndChain(node.object);
  return node.type === 'CallExpression' && (node.optional || mayEndChain(node.callee));
}

function withoutParentheses(node: AnyNode): AnyNode {
  return node.type === 'ParenthesizedExpression' ? withoutParentheses(node.expression) : node;
}

/** A long call is shortened to the name of its function. */
function labelOf(node: AnyNode, code: string): string {
  if (node.type === 'AwaitExpression') return `await ${labelOf(node.argument, code)}`;
  if (node.type === 'ChainExpression') return labelOf(node.expression, code);
  const written = code.slice(node.start, node.end).replace(COMPILED, '$1');
  const text = written.replace(/\s+/g, ' ').replaceAll('void 0', 'undefined');
  if (text.length <= MAX_LABEL_LENGTH || node.type !== 'CallExpression') return text;
  return `${labelOf(node.callee.type === 'MemberExpression' ? node.callee.property : node.callee, code)}(…)`;
}
