/** The built-in rules that check a process while it's running. See `end-rules.ts` for the end-of-run rules. */
import type { LiveRules, WatchedProcess } from '../watch/watched-process.ts';
import { checkWait } from './answers.ts';
import { CutResponses } from './cut-responses.ts';
import { EndlessRetries } from './endless-retries.ts';
import { reportGivenUp } from './stuck-calls.ts';
import { TightLoops } from './tight-loops.ts';
import { noteSocketWrite } from './write-queues.ts';

export function createLiveRules(watched: WatchedProcess): LiveRules {
  const tightLoops = new TightLoops(watched);
  const endlessRetries = new EndlessRetries(watched);
  const cutResponses = new CutResponses(watched);
  return {
    onTimerFired: (delayMicros) => tightLoops.noteTimer(delayMicros),
    onAttempt: (socket) => tightLoops.noteAttempt(socket),
    onOutcome(socket, failure) {
      tightLoops.noteOutcome(socket, failure);
      if (failure !== undefined) endlessRetries.noteFailure(socket);
    },
    onReply: (call) => cutResponses.noteComplete(call),
    onCallBroken: (call) => cutResponses.noteCut(call),
    onGivenUp: (socket) => reportGivenUp(watched, socket),
    onSocketWrite: (socket, queue) => noteSocketWrite(watched, socket, queue),
    onResponseHead: (request) => checkWait(watched, request),
    onResponseEnd: (request) => cutResponses.check(request),
  };
}
