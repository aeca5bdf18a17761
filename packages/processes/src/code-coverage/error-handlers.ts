/** Finds the error handlers in compiled code, based on syntax and naming conventions. */
import type { AnyNode, CallExpression, ConditionalExpression, IfStatement, Program } from 'acorn';
import { simple } from 'acorn-walk';
import { entryOf, siteOf, type Site } from './sites.ts';

const ERROR_NAME = /^_?(?:err?|error)\d*$|[a-z](?:Err|Error)$/;
const ADDS_LISTENER = /^(?:on|once|addListener|prepend(?:Once)?Listener|addEventListener)$/;
/** Matches calls that might remove an `error` listener. */
const REMOVES_LISTENER = /\.(?:off|remove(?:Event)?Listener)(?:\?\.)?\((?!\s*['"`](?!error['"`]))/;
/** Expressions whose value may be a function that is defined elsewhere. */
const REFERENCE = /^(?:Identifier|(?:Member|Call)Expression)$/;

export function findErrorHandlers(program: Program, code: string): Site[] {
  const sites: Site[] = [];
  const add = (handler: string, named: AnyNode, site: Site | undefined): void => {
    if (site !== undefined) sites.push({ ...site, named, handler });
  };
  // Wrapping a listener changes its identity, so the program would no longer be able to remove it.
  const mayWrapListeners = !REMOVES_LISTENER.test(code);
  const addCall = ({ callee, arguments: args }: CallExpression): void => {
    if (callee.type !== 'MemberExpression') return;
    const { property } = callee;
    const method = memberOf(callee);
    const [first, second] = args;
    if (method === 'catch' && args.length === 1) add('.catch(…)', property, callbackOf(first, true));
    if (method === 'then') add('.then(…, …)', property, callbackOf(second, true));
    if (ADDS_LISTENER.test(method) && first?.type === 'Literal' && first.value === 'error')
      add(`.${method}('error', …)`, property, callbackOf(second, mayWrapListeners));
  };
  const addCondition = (node: IfStatement | ConditionalExpression): void => {
    const { name, isSet } = testOf(node.test);
    const branch = isSet ? node.consequent : node.alternate;
    if (!ERROR_NAME.test(name) || !branch) return;
    if (node.type === 'IfStatement')
      add(isSet ? `if (${name})` : `if (!${name}) … else`, node, siteOf('branch', branch));
    else add(`${isSet ? '' : '!'}${name} ? … : …`, node.test, siteOf('expression', branch));
  };
  simple(program, {
    CatchClause: ({ param, body }) => add('catch', param ?? body, siteOf('branch', body)),
    CallExpression: addCall,
    IfStatement: addCondition,
    ConditionalExpression: addCondition,
    AssignmentExpression({ left, right }) {
      if (memberOf(left) === 'onerror') add('.onerror', left, callbackOf(right, false));
    },
    // Express-style error middleware: `(error, request, response, next)`.
    Function(node) {
      const [error = '', request = '', ...others] = node.params.map(nameOf);
      if (others.length === 2 && ERROR_NAME.test(error) && /^_?req/.test(request))
        add('error middleware', node.params[0]!, entryOf(node));
    },
  });
  return sites;
}

function callbackOf(node: AnyNode | undefined, mayWrap: boolean): Site | undefined {
  if (node?.type === 'ArrowFunctionExpression' || node?.type === 'FunctionExpression') return entryOf(node);
  return mayWrap && node !== undefined && REFERENCE.test(node.type) && !isNothing(node)
    ? siteOf('callback', node)
    : undefined;
}

/** Returns the variable tested by a condition such as `error`, `!error`, `error !== null` or `error && …`. */
function testOf(test: AnyNode): { name: string; isSet: boolean } {
  if (test.type === 'UnaryExpression' && test.operator === '!') return { name: nameOf(test.argument), isSet: false };
  if (test.type === 'BinaryExpression' && /^[!=]==?$/.test(test.operator) && isNothing(test.right))
    return { name: nameOf(test.left), isSet: test.operator.startsWith('!') };
  if (test.type !== 'LogicalExpression') return { name: nameOf(test), isSet: true };
  const left = testOf(test.left);
  return left.isSet ? left : { name: '', isSet: true };
}

function isNothing(node: AnyNode): boolean {
  return node.type === 'Literal' ? node.raw === 'null' : nameOf(node) === 'undefined';
}

/** Returns an identifier's name, or an empty string for other nodes. */
function nameOf(node: AnyNode): string {
  return node.type === 'Identifier' ? node.name : '';
}

/** Returns `b` for `a.b`, or an empty string for other nodes. */
function memberOf(node: AnyNode): string {
  return node.type === 'MemberExpression' && !node.computed ? nameOf(node.property) : '';
}
