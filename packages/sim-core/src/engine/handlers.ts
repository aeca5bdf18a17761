/** Runs handlers through Immer, and checks that they are synchronous. */
import { ContractError } from '../validation/contract-error.ts';
import type { HandlerRunner } from './immer-runner.ts';
import type { SimNode } from './sim-node.ts';

export function runThrough(runner: HandlerRunner, node: SimNode, handler: (draft: any) => unknown): void {
  if (!node.nodeKind.canCheckpoint) {
    runner.runInPlace(node.state, (state) => checkResult(node, handler(state)));
    return;
  }
  node.state = runner.run(node.state, (draft) => checkResult(node, handler(draft)));
  // Throw only after updating the state: like a direct run, it keeps the changes made before the error.
  if (runner.escaped !== undefined) throw runner.escaped;
}

/** Throws ContractError if a handler returned a value. An async handler returns a promise. */
export function checkResult(node: SimNode, result: unknown): void {
  if (result !== undefined) {
    throw new ContractError(
      `a handler of ${node.name} (${node.program.kind}) returned ${Object.prototype.toString.call(result)}: expected nothing; handlers must be synchronous and change the state in place`,
    );
  }
}
