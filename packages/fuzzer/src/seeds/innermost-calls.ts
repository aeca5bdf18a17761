/** Reads another thread's call stack through the inspector, which works even if the thread is in an infinite loop. */
import { readFileSync } from 'node:fs';
import { Session, type Debugger, type NodeWorker } from 'node:inspector';
import { SourceMap } from 'node:module';
import path from 'node:path';
import { fileURLToPath } from 'node:url';

/** How long to wait for a thread's stack. It normally takes milliseconds, but can take seconds on a busy machine. */
const TIMEOUT_MILLIS = 10_000;

interface DebuggerMessage {
  readonly method?: string;
  readonly params?: unknown;
  /** Set in replies to `Runtime.evaluate`. */
  readonly result?: { readonly result?: { readonly value?: ThreadReply } };
}

interface ThreadReply {
  /** The original source location of each call, for files that the thread compiled itself. */
  readonly originals?: readonly (string | null)[];
  /** The running handler, if any, such as `in n2's timer handler for 'tick', event 14 at 0.000212s`. */
  readonly handler?: string | undefined;
}

interface CallStack extends Pick<ThreadReply, 'handler'> {
  /** The innermost calls first, each as `function (file:line)`. Empty if the thread does not reply. */
  readonly calls: readonly string[];
}

/** Returns the top `count` frames of a thread's stack, using source maps where available. */
export async function innermostCalls(threadId: number, count: number): Promise<CallStack> {
  const session = new Session();
  session.connect();
  try {
    const { frames, scripts, originals = [], handler } = await pausedFrames(session, threadId);
    const calls = frames.slice(0, count).map(({ functionName, location }, at) => {
      const place = originals[at] ?? placeOf(scripts.get(location.scriptId), location);
      return `${functionName === '' ? 'an anonymous function' : functionName} (${place})`;
    });
    return { calls, handler };
  } finally {
    session.disconnect();
  }
}

type Script = Pick<Debugger.ScriptParsedEventDataType, 'url' | 'sourceMapURL'>;

interface PausedFrames extends ThreadReply {
  readonly frames: readonly Debugger.CallFrame[];
  /** The parsed scripts, keyed by script id. */
  readonly scripts: ReadonlyMap<string, Script>;
}

/** Pauses the thread briefly to read its stack. */
function pausedFrames(session: Session, threadId: number): Promise<PausedFrames> {
  const scripts = new Map<string, Script>();
  let frames: readonly Debugger.CallFrame[] = [];
  return new Promise((resolve) => {
    const timeout = setTimeout(() => resolve({ frames, scripts }), TIMEOUT_MILLIS);
    session.on('NodeWorker.attachedToWorker', ({ params: { sessionId, workerInfo } }) => {
      // The inspector's worker id isn't the thread id, which only appears in the title.
      if (!workerInfo.title.startsWith(`[worker ${threadId}]`)) return;
      for (const method of ['Debugger.enable', 'Debugger.pause']) sendToThread(session, sessionId, method);
    });
    session.on('NodeWorker.receivedMessageFromWorker', ({ params: { sessionId, message } }) => {
      const { method, params, result } = JSON.parse(message) as DebuggerMessage;
      if (method === 'Debugger.scriptParsed') {
        const script = params as Debugger.ScriptParsedEventDataType;
        scripts.set(script.scriptId, script);
      } else if (method === 'Debugger.paused') {
        frames = (params as Debugger.PausedEventDataType).callFrames;
        const places = frames.map(({ location }) => [scripts.get(location.scriptId)?.url, location]);
        const expression = `({
          originals: globalThis[Symbol.for('barksim.placesOf')]?.(${JSON.stringify(places)}),
          handler: globalThis[Symbol.for('barksim.runningHandler')]?.(),
        })`;
        sendToThread(session, sessionId, 'Runtime.evaluate', { expression, returnByValue: true });
      } else if (result?.result !== undefined) {
        clearTimeout(timeout);
        sendToThread(session, sessionId, 'Debugger.resume');
        resolve({ frames, scripts, ...result.result.value });
      }
    });
    session.post('NodeWorker.enable', { waitForDebuggerOnStart: false });
  });
}

function sendToThread(session: Session, sessionId: NodeWorker.SessionID, method: string, params: object = {}): void {
  session.post('NodeWorker.sendMessageToWorker', { sessionId, message: JSON.stringify({ id: 1, method, params }) });
}

/** Formats a location as `file:line`. Both the inspector and source maps use zero-based line numbers. */
function placeOf(script: Script | undefined, { lineNumber, columnNumber = 0 }: Debugger.Location): string {
  const { url, sourceMapURL = '' } = script ?? { url: '' };
  if (!url.startsWith('file:')) return url === '' ? 'nowhere' : url;
  const file = fileURLToPath(url);
  try {
    const [, inlineMap] = /^data:application\/json;base64,(.+)$/.exec(sourceMapURL) ?? [];
    const text =
      inlineMap === undefined ? readFileSync(`${file}.map`, 'utf8') : Buffer.from(inlineMap, 'base64').toString();
    const map = new SourceMap(JSON.parse(text));
    const entry = map.findEntry(lineNumber, columnNumber);
    if ('originalSource' in entry) {
      return `${path.relative('', path.resolve(path.dirname(file), entry.originalSource))}:${entry.originalLine + 1}`;
    }
  } catch {
    // Without a source map, show the compiled file.
  }
  return `${path.relative('', file)}:${lineNumber + 1}`;
}
