/**
 * Implements the Debug Adapter Protocol, so that editors can step through a run.
 *
 * - A single thread follows the current position from node to node, and the nodes appear as a scope. With one thread
 *   per node, the editor would switch to a stopped thread during a slow step.
 * - The call stack shows what led to the current line: first source lines, even on other nodes, and then events.
 * - Event frames point into a generated document with one line per event.
 */
import type { Readable, Writable } from 'node:stream';
import { callFromEventLoop, listenToHeartbeat } from '@barksim/sim-core';
import type { DebugProtocol } from '@vscode/debugprotocol';
import type { DebugTarget } from '../target.ts';
import { DebuggedRun } from './debugged-run.ts';
import { messageOf, ProtocolStream } from './protocol-stream.ts';

export interface DebugAdapterOptions {
  readonly input: Readable;
  readonly output: Writable;
  /** Resolves a launch request's arguments to a run. Any error it throws is shown to the user. */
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
  // Advertised only so that we can explain why variables are read-only.
  supportsSetVariable: true,
  exceptionBreakpointFilters: [{ filter: 'violation', label: 'Property violation', default: true }],
};

/** Starts the debug adapter. The promise resolves when the editor disconnects. */
export async function startDebugAdapter({ input, output, findTarget }: DebugAdapterOptions): Promise<void> {
  const stream = new ProtocolStream(output);
  let run: DebuggedRun | undefined;
  await new Promise<void>((resolve) => {
    const launch = async (request: DebugProtocol.Request): Promise<void> => {
      const stopListening = listenToHeartbeat(({ events }) => stream.showProgress(`running, event ${events}`, false));
      try {
        const target = await findTarget(request.arguments as Readonly<Record<string, unknown>>);
        run = await callFromEventLoop(() => new DebuggedRun(target, stream));
        stream.respond(request);
        stream.sendEvent('initialized');
      } catch (error) {
        stream.refuse(request, messageOf(error));
      } finally {
        stopListening();
        stream.endProgress();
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
