/**
 * Lets editors step through a run, with the Debug Adapter Protocol.
 *
 * - One thread follows the position from node to node. With more threads, an editor would move its focus to a stopped
 *   one during a slow step. The nodes are a scope.
 * - The stack has the lines that have led to the current one, also on other nodes. Below them are the events.
 * - The source of the events is a text with a line for each.
 */
import type { Readable, Writable } from 'node:stream';
import { callFromEventLoop, listenToHeartbeat } from '@barksim/sim-core';
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { DebugTarget } from '../target.ts';
import { DebuggedRun } from './debugged-run.ts';
import { Progress } from './progress.ts';
import { messageOf, ProtocolStream } from './protocol-stream.ts';

export interface DebugAdapterOptions {
  readonly input: Readable;
  readonly output: Writable;
  /** Finds the run for the arguments of a launch request. Its errors are shown to the user. */
  readonly findTarget: (launchArguments: Readonly<Record<string, unknown>>) => Promise<DebugTarget>;
}

const CAPABILITIES: DebugProtocol.Capabilities = {
  supportsConfigurationDoneRequest: true,
  supportsStepBack: true,
  supportsConditionalBreakpoints: true,
  supportsLogPoints: true,
  supportsEvaluateForHovers: true,
  supportsCancelRequest: true,
  supportsRestartFrame: true,
  supportsGotoTargetsRequest: true,
  supportsFunctionBreakpoints: true,
  supportsDataBreakpoints: true,
  supportsExceptionInfoRequest: true,
  supportsCompletionsRequest: true,
  supportsDelayedStackTraceLoading: true,
  // The request is refused with an explanation.
  supportsSetVariable: true,
  exceptionBreakpointFilters: [{ filter: 'violation', label: 'Violation of a property', default: true }],
};

/** Resolves when the editor disconnects. */
export async function startDebugAdapter({ input, output, findTarget }: DebugAdapterOptions): Promise<void> {
  const stream = new ProtocolStream(output);
  let run: DebuggedRun | undefined;
  await new Promise<void>((resolve) => {
    const launch = async (request: DebugProtocol.Request): Promise<void> => {
      const progress = new Progress(stream);
      const stopListening = listenToHeartbeat(({ events }) => progress.show(`running, event ${events}`, false));
      try {
        const target = await findTarget(request.arguments as Readonly<Record<string, unknown>>);
        run = await callFromEventLoop(() => new DebuggedRun(target, stream));
        stream.respond(request);
        stream.sendEvent('initialized');
      } catch (error) {
        stream.refuse(request, messageOf(error));
      } finally {
        stopListening();
        progress.end();
      }
    };
    input.once('end', resolve);
    stream.read(input, (request) => {
      if (request.command === 'initialize') {
        stream.respond(request, CAPABILITIES);
      } else if (request.command === 'launch') {
        void launch(request);
      } else if (request.command === 'disconnect') {
        stream.respond(request);
        resolve();
      } else if (run === undefined) {
        stream.refuse(request, `${request.command} needs a run: send launch first`);
      } else {
        void run.handle(request);
      }
    });
  });
  // An open input would keep the process alive.
  input.destroy();
  await run?.close();
}
