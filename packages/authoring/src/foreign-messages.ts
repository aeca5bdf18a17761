/** Rejects messages that the receiving kind of node can't understand, such as from a state machine to a process. */
import {
  ContractError,
  nodeKindOf,
  withWrappedHost,
  type AnyProgram,
  type NodeSpec,
  type Typed,
} from '@barksim/sim-core';

/** Wraps the nodes' programs to validate outgoing messages. This is skipped if all nodes are of the same kind. */
export function refuseForeignMessages(nodes: NodeSpec[]): NodeSpec[] {
  const kinds = [...new Set(nodes.map(({ program }) => nodeKindOf(program)))];
  const checked = (program: AnyProgram): AnyProgram => {
    if (kinds.every((kind) => kind.protocolAdvice === undefined || kind === nodeKindOf(program))) return program;
    return withWrappedHost(program, (host) => ({
      send: (to, message) => host.send(to, check(message, nodes[host.id]!, nodes[to])),
      sendWhenDurable: (to, message) => host.sendWhenDurable(to, check(message, nodes[host.id]!, nodes[to])),
    }));
  };
  return nodes.map(({ versions, ...node }) => ({
    ...node,
    program: checked(node.program),
    ...(versions && {
      versions: Object.fromEntries(
        Object.entries(versions).map(([name, version]) => [name, { ...version, program: checked(version.program) }]),
      ),
    }),
  }));
}

/** Returns the message, or throws if the receiver uses another protocol. Unknown receivers are left to the engine. */
function check(message: Typed, sender: NodeSpec, receiver: NodeSpec | undefined): Typed {
  if (receiver === undefined || receiver.program.messageTypes.includes(message.type)) return message;
  const { name, protocolAdvice } = nodeKindOf(receiver.program);
  if (protocolAdvice === undefined) return message;
  throw new ContractError(`${sender.name} sent '${message.type}' to ${receiver.name}, a ${name}: ${protocolAdvice}`);
}
