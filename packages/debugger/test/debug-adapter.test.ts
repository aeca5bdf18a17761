import { fileURLToPath } from 'node:url';
import { describe, expect, it } from 'vitest';
import type { DebugTarget } from '../src/index.ts';
import { Editor } from './support/editor.ts';
import { relayScenario } from './support/relay-scenario.ts';

/** To update it: npx vitest run debug-adapter -u */
const TRANSCRIPT = fileURLToPath(new URL('./golden/debug-adapter.txt', import.meta.url));

const failing: DebugTarget = { scenario: relayScenario(12), seed: '4' };

async function launched(target: DebugTarget = failing): Promise<Editor> {
  const editor = new Editor(target);
  await editor.request('initialize', { pathFormat: 'path' });
  await editor.request('launch', { target: 'relay.json' });
  await editor.event('initialized');
  return editor;
}

describe('the debug adapter', () => {
  it('matches the golden transcript of an editor session', async () => {
    const editor = await launched();
    await editor.event('capabilities');
    await editor.request('setExceptionBreakpoints', { filters: ['violation'] });
    await editor.request('configurationDone');
    const { threadId } = await editor.event('stopped');
    await editor.request('exceptionInfo', { threadId });
    await editor.request('threads');
    const { stackFrames } = await editor.request('stackTrace', { threadId });
    const { scopes } = await editor.request('scopes', { frameId: stackFrames[0].id });
    for (const { variablesReference } of scopes) await editor.request('variables', { variablesReference });

    const state = scopes.find(({ name }: { name: string }) => name === 'State');
    const watched = { variablesReference: state.variablesReference, name: 'rumors' };
    const { dataId } = await editor.request('dataBreakpointInfo', watched);
    await editor.request('setDataBreakpoints', { breakpoints: [{ dataId, accessType: 'write' }] });
    await editor.request('reverseContinue', { threadId });
    await editor.event('stopped');
    await editor.request('setDataBreakpoints', { breakpoints: [] });

    await editor.request('setFunctionBreakpoints', { breakpoints: [{ name: 'n2 crash' }, { name: 'n2 crahs' }] });
    await editor.request('reverseContinue', { threadId });
    await editor.event('stopped');
    const [crash] = (await editor.request('stackTrace', { threadId, levels: 1 })).stackFrames;
    await editor.request('variables', (await editor.request('scopes', { frameId: crash.id })).scopes.at(-1));
    await editor.request('setBreakpoints', {
      source: { sourceReference: 1 },
      breakpoints: [{ line: 110 }, { line: 999 }],
    });
    await editor.request('continue', { threadId });
    await editor.event('stopped');
    for (const command of ['next', 'stepBack', 'stepIn', 'stepOut']) {
      await editor.request(command, { threadId });
      await editor.event('stopped');
    }
    await editor.request('evaluate', { expression: 'state n1 nextRumor', context: 'repl' });
    await editor.request('evaluate', { expression: 'stat n1', context: 'repl' });
    await editor.request('completions', { text: 'state n1 ru', column: 12 });
    await editor.request('setVariable', { ...watched, value: '[]' });
    await editor.request('disassemble');
    await editor.request('disconnect');
    await editor.ended;
    await expect(`${editor.transcript.join('\n')}\n`).toMatchFileSnapshot(TRANSCRIPT);
  });

  it('starts at the beginning of a run without a violation', async () => {
    const editor = await launched({ scenario: relayScenario(Infinity), seed: '4' });
    await editor.request('configurationDone');
    expect(await editor.event('stopped')).toMatchObject({ reason: 'entry', description: 'start of the run' });
    await editor.request('continue', { threadId: 1 });
    expect(await editor.event('stopped')).toMatchObject({ description: 'end of the run' });
  });

  it('jumps to the event for a line or frame', async () => {
    const editor = await launched();
    const { targets } = await editor.request('gotoTargets', { source: { sourceReference: 1 }, line: 33 });
    await editor.request('goto', { threadId: 1, targetId: targets[0].id });
    const { threadId } = await editor.event('stopped');
    const { stackFrames } = await editor.request('stackTrace', { threadId });
    expect(stackFrames[0]).toMatchObject({ line: 33, name: expect.stringMatching(/^#33 /) });
    await editor.request('restartFrame', { frameId: stackFrames[1].id });
    await editor.event('stopped');
    const { result } = await editor.request('evaluate', { expression: 'where' });
    expect(result).toContain(stackFrames[1].name.split(' ', 1)[0]);
  });

  it('tells the user what is wrong with a request', async () => {
    const editor = new Editor(failing);
    const { error } = await editor.request('threads');
    expect(error.variables.text).toBe('threads needs a run: send launch first');
  });
});
