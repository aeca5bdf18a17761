import fs from 'node:fs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { failureOf, runSeed, type AnyProgram, type Narrator, type Scenario, type SourcePlace } from '@barksim/sim-core';
import { Narration } from '../src/model/narration.ts';
import { storyInLines } from '../src/report/story-text.ts';
import { withStory } from '../src/story/build-story.ts';
import { CONSTANT_NETWORK, relayScenario } from './support/relay-scenario.ts';

/** Fails soon after a partition drops some rumors. */
const relay = relayScenario(19);

function storyOf(scenario: Scenario): string[] {
  const report = runSeed(scenario, '0');
  return storyInLines(withStory(scenario, failureOf(scenario, report)!).story!);
}

function lineAt({ file, line }: SourcePlace): string {
  return fs.readFileSync(file, 'utf8').split('\n')[line - 1]!;
}

/** Keeps a value in memory only. */
const server: AnyProgram = {
  kind: 'server',
  messageTypes: ['write', 'read', 'answer'],
  timerTypes: [],
  start: () => ({ value: 0 }),
  onMessage(state, message, from, host) {
    if (message.type === 'write') state.value = message.value;
    host.send(from, { type: 'answer', value: state.value });
  },
  onTimer() {},
};

/** Writes 7 at 10 ms, and reads at 100 ms and 200 ms. */
const client: AnyProgram = {
  kind: 'client',
  messageTypes: ['write', 'read', 'answer'],
  timerTypes: ['write', 'read'],
  start(host) {
    host.after(10_000, { type: 'write' });
    for (const at of [100_000, 200_000]) host.after(at, { type: 'read' });
    return { operation: 0 };
  },
  onMessage: (state, message, _from, host) => host.history.ok(state.operation, message.value),
  onTimer(state, { type }, host) {
    const value = type === 'write' ? { value: 7 } : {};
    state.operation = host.history.invoke({ f: type, ...value });
    host.send(0, { type, ...value });
  },
};

const bystander: AnyProgram = {
  ...server,
  timerTypes: ['wake'],
  start(host) {
    host.after(5_000, { type: 'wake' });
    return { isAwake: false };
  },
  onTimer: (state) => void (state.isAwake = true),
};

const forgetful: Scenario = {
  ...relay,
  name: 'test/forgetful',
  draw: () => ({ settings: {}, faults: [{ kind: 'crash', nodes: [0], at: 150_000, until: 160_000 }] }),
  build: (plan) => ({
    ...relay.build(plan),
    network: CONSTANT_NETWORK,
    nodes: [
      { name: 'server', program: server, options: {} },
      { name: 'client', program: client, options: {} },
    ],
    observer: ({ history }, report) => ({
      afterEvent() {
        const wrong = history.ended.find(({ outcome, result }) => outcome === 'ok' && result !== 7);
        if (wrong !== undefined) report.violation('reads', 'client reads 7', `client reads ${wrong.result}`, [1]);
      },
      save: () => null,
      load() {},
    }),
  }),
};

function narratedBy(narrator: Narrator, scenario = relay): Scenario {
  const build: Scenario['build'] = (plan, bug) => {
    const spec = scenario.build(plan, bug);
    return { ...spec, nodes: spec.nodes.map((node) => ({ ...node, narrator })) };
  };
  return { ...scenario, build };
}

describe("a failure's story", () => {
  it('shows operations, faults and lost values for an unknown system', () => {
    expect(storyOf(forgetful)).toEqual([
      '#1 client starts write 7',
      '#2 server handles write {value: 7} from client: value 0 → 7; sends answer {value: 7} to client',
      '#3 client: write 7 -> 7',
      '#4 client starts read',
      '#5 server handles read from client: sends answer {value: 7} to client',
      '#6 client: read -> 7',
      '#7 Fault: server loses power until 0.160000s',
      '#8 server restarts: value 7 → 0',
      '#9 client starts read',
      '#10 server handles read from client: sends answer {value: 0} to client',
      '#11 client: read -> 0',
      'server: value is 0',
    ]);
  });

  it('shows the messages that repeat while the run waits for a check', () => {
    const gracePeriod = { sinceMicros: () => 0, limitMicros: 3_000_000, isExplicit: true };
    const deadlines = [
      { property: 'ends', expected: 'ends', atMicros: 2_000_000, gracePeriod, check: () => 'n3 waits for n1' },
    ];
    const endless = relayScenario(Infinity);
    const build: Scenario['build'] = (plan) => ({ ...endless.build(plan), deadlines });
    const story = storyOf({ ...endless, plannedEndMicros: () => 2_000_000, build });
    expect(story.filter((line) => line.includes('Afterward'))).toMatchInlineSnapshot(`
      [
        "#367 Afterward, n1 keeps sending thanks to n3 (10 times by 2.900763s). The last one: {count: 52}",
        "#367 Afterward, n3 keeps sending thanks to n1 (10 times by 2.901373s). The last one: {count: 53}",
        "#367 Afterward, n3 keeps sending rumor to n1 (10 times by 2.999430s). The last one: {text: "n3-29"}",
        "#367 Afterward, n1 keeps sending rumor to n3 (10 times by 3.000000s). The last one: {text: "n1-29"}",
      ]
    `);
  });

  it('shows a field that the check read, even if timers keep flipping it', () => {
    const blinker: AnyProgram = {
      ...bystander,
      onTimer(state, timer, host) {
        state.isAwake = !state.isAwake;
        host.after(5_000, timer);
      },
    };
    const build: Scenario['build'] = (plan) => ({
      ...relay.build(plan),
      network: CONSTANT_NETWORK,
      nodes: [{ name: 'guard', program: blinker, options: {} }],
      observer: (view, report) => ({
        afterEvent() {
          if (view.nowMicros > 50_000 && !(view.stateOf(0) as any).isAwake)
            report.violation('p', 'awake', 'asleep', []);
        },
        save: () => null,
        load() {},
      }),
    });
    expect(storyOf({ ...forgetful, build }).at(-1)).toBe('guard: isAwake is false');
  });

  it("gives a debugger command instead of guessing where a client's wrong result came from", () => {
    const { focus, traceBack } = withStory(forgetful, failureOf(forgetful, runSeed(forgetful, '0'))!).story!;
    expect({ focus, traceBack }).toEqual({ focus: undefined, traceBack: 'why 10' });
  });

  it('shows the long pause behind a timeout, although short ones surround it', () => {
    const leader: AnyProgram = {
      ...bystander,
      onTimer(_state, timer, host) {
        host.send(1, { type: 'write', value: 1 });
        host.after(5_000, timer);
      },
      onMessage() {},
    };
    const follower: AnyProgram = {
      ...bystander,
      start(host) {
        host.after(50_000, { type: 'wake' });
        return { value: 0 };
      },
      onMessage: (state) => void (state.value = 1),
      onTimer(state, timer, host) {
        if (state.value === 0) throw new Error('takes over');
        state.value = 0;
        host.after(50_000, timer);
      },
    };
    const pause = (at: number, until: number) => ({ kind: 'pause', nodes: [0], at, until }) as const;
    const story = storyOf({
      ...relay,
      draw: () => ({ settings: {}, faults: [pause(59_000, 60_000), pause(62_000, 300_000), pause(75_000, 76_000)] }),
      build: (plan) => ({
        disk: relay.build(plan).disk,
        network: CONSTANT_NETWORK,
        nodes: Object.entries({ leader, follower }).map(([name, program]) => ({ name, program, options: {} })),
      }),
    });
    expect(story).toContainEqual(expect.stringMatching(/Fault: leader pauses until 0.300000s$/));
  });

  it('points to the line where a handler threw', () => {
    const program: AnyProgram = { ...client, onTimer: (state) => void state.missing.field };
    const build: Scenario['build'] = (plan) => ({
      ...forgetful.build(plan),
      nodes: [{ name: 'a', program, options: {} }],
    });
    const throwing = { ...forgetful, build };
    const { focus } = withStory(throwing, failureOf(throwing, runSeed(throwing, '0'))!).story!;
    expect(focus!.handler).toBe('the write timer');
    expect(storyOf(throwing)[0]).toContain('a handles its write timer [throws TypeError: ');
    expect(lineAt(focus!.place!)).toContain('state.missing.field');
  });

  it('omits a node that the check did not read, even if the violation lists no nodes', () => {
    const build: Scenario['build'] = (plan) => ({
      ...forgetful.build(plan),
      nodes: [...forgetful.build(plan).nodes, { name: 'bystander', program: bystander, options: {} }],
      observer: (view, report) => ({
        afterEvent: () => void ((view.stateOf(0) as any)?.value === 7 && report.violation('zero', '0', '7', [])),
        save: () => null,
        load() {},
      }),
    });
    expect(storyOf({ ...forgetful, build }).join()).toMatch(/^(?!.*bystander).*value 0 → 7/);
  });

  it('shows which messages were lost', () => {
    const narrator: Narrator = {
      event: ({ node, lines }) =>
        lines.some(({ kind }) => kind === 'drop') ? [{ text: `${node} tries in vain`, importance: 3 }] : [],
    };
    expect(storyOf(narratedBy(narrator))).toContainEqual(
      expect.stringContaining('n3 tries in vain [lost in transit: rumor {text: "n3-10"} to n1]'),
    );
  });

  it("uses the narrator's wording", () => {
    const narrator: Narrator<{ rumors: string[] }> = {
      event: ({ node, before, after }) =>
        after.rumors.length > before.rumors.length
          ? [{ text: `${node} learns rumor ${after.rumors.length}`, importance: 3 }]
          : [],
      node: ({ rumors }) => `knows ${rumors.length} rumors`,
    };
    const story = storyOf(narratedBy(narrator));
    expect(story).toContain('#200 n2 learns rumor 20');
    expect(story).toContain('n2: knows 20 rumors');
  });

  it('omits events with importance 0, unless they involve an operation', () => {
    const narrator: Narrator = {
      event: ({ node, hasBooted }) => (hasBooted ? [] : [{ text: `${node} is busy`, importance: 0 }]),
    };
    const story = storyOf(narratedBy(narrator, forgetful)).join();
    expect(story).toContain('client: read -> 0');
    expect(story).not.toMatch(/server (is busy|handles)/);
  });

  it('is the same if a state contains itself', () => {
    const expected = storyOf(forgetful).slice(0, 4);
    const start = vi.spyOn(server, 'start').mockImplementation(() => {
      const ring: unknown[] = [];
      ring.push(ring, new Set([ring]));
      return { value: 0, ring };
    });
    onTestFinished(() => start.mockRestore());
    expect(storyOf(forgetful).slice(0, 4)).toEqual(expected);
  });

  it.each<[object, RegExp]>([
    [{ event: ({ after }: any) => after.x.y }, /event\(\) for n\d at #1 throws TypeError.*story.test.ts:\d+/],
    [{ event: () => ['counts'] }, /event\(\) .* returns \["counts"\]. It must return an array of { text, importance }/],
    [{ node: () => 7 }, /node\(\) for n\d returns 7. It must return a string/],
    [{ message: () => 7 }, /message\(\) for n\d returns 7/],
  ])('reports the error in narrator %o once, and falls back to generic lines', (narrator, problem) => {
    const story = storyOf(narratedBy(narrator));
    expect(story.filter((line) => line.includes('narrator'))).toEqual([expect.stringMatching(problem)]);
    expect(story).toContainEqual(expect.stringContaining('#200 n2 handles rumor'));
  });
});

describe('the story of a state machine without a narrator', () => {
  /** The nodes record no operations or notes, so the story has to choose among their state changes. */
  const quiet: Scenario = {
    ...relay,
    build(plan) {
      const built = relay.build(plan);
      const program: AnyProgram = {
        ...built.nodes[0]!.program,
        onTimer(state, timer, host) {
          host.send((host.id + 1) % 3, { type: 'rumor', text: `r${(state.nextRumor += 1)}` });
          host.after(50_000, timer);
        },
      };
      return { ...built, nodes: built.nodes.map((node) => ({ ...node, program })) };
    },
  };

  function choiceOf(scenario: Scenario): unknown {
    const { lines, nodes } = withStory(scenario, failureOf(scenario, runSeed(scenario, '0'))!).story!;
    return { events: lines.map(({ eventIndex }) => eventIndex), nodes: nodes.map(({ name }) => name) };
  }

  it.each([
    ['says nothing', ' acts'],
    [
      'names other nodes and the subjects of the violation',
      ' tells n1, n2, n3, server and client of 20 rumors, most 19',
    ],
  ])('keeps its lines and its nodes if every sentence %s', (_claim, predicate) => {
    const scenarios = [quiet, relay, forgetful];
    const usual = scenarios.map(choiceOf);
    const reworded = vi.spyOn(Narration.prototype, 'sentencesIn').mockImplementation(function (this: Narration, index) {
      const sentences = this.sentences.filter(({ eventIndex }) => eventIndex === index);
      return sentences.map((sentence) => ({ ...sentence, text: sentence.node + predicate }));
    });
    onTestFinished(() => reworded.mockRestore());
    expect(scenarios.map(choiceOf)).toEqual(usual);
    expect(reworded).toHaveBeenCalled();
  });
});

describe("a story's causal chain", () => {
  /** The client writes once, then pings 500 times before it reads. The bug is in `store`. */
  function storyAfterPings(store: Pick<AnyProgram, 'start' | 'onMessage'>): string[] {
    const messageTypes = [...server.messageTypes, 'ping'];
    const pinger: AnyProgram = {
      ...client,
      messageTypes,
      timerTypes: ['write', 'read', 'ping'],
      start(host) {
        host.after(10_000, { type: 'write' });
        for (let count = 0; count < 500; count += 1) host.after(20_000 + 100 * count, { type: 'ping' });
        host.after(100_000, { type: 'read' });
        return { operation: 0 };
      },
      onTimer: (state, timer, host) =>
        timer.type === 'ping' ? host.send(0, timer) : client.onTimer(state, timer, host),
    };
    const nodes = [
      { name: 'server', program: { ...server, messageTypes, ...store }, options: {} },
      { name: 'client', program: pinger, options: {} },
    ];
    return storyOf({
      ...forgetful,
      draw: () => ({ settings: {}, faults: [] }),
      build: (plan) => ({ ...forgetful.build(plan), nodes }),
    });
  }

  it('traces a Map value to its writer a thousand events earlier', () => {
    const story = storyAfterPings({
      start: () => ({ values: new Map(), pings: 0 }),
      onMessage(state, { type, value }, from, host) {
        if (type === 'write') state.values.set('x', value + 1);
        if (type === 'ping') state.pings += 1;
        else host.send(from, { type: 'answer', value: value ?? state.values.get('x') });
      },
    });
    expect(story).toContainEqual(
      expect.stringContaining('#2 server handles write {value: 7} from client: values.x is 8'),
    );
  });

  it('traces a disk cell to its writer', () => {
    const story = storyAfterPings({
      start: () => ({ pings: 0 }),
      onMessage(state, { type, value }, from, host) {
        if (type === 'write') host.disk.cell('x').write(value + 1);
        if (type === 'ping') state.pings += 1;
        else host.send(from, { type: 'answer', value: value ?? host.disk.cell('x').read() });
      },
    });
    expect(story).toContainEqual(expect.stringContaining('#2 server handles write {value: 7}'));
  });

  it('reports when a copy of a state behaves differently from the original', () => {
    const story = storyAfterPings({
      start: () => ({ jobs: [], current: null }),
      onMessage(state, { type, value = 0 }, from, host) {
        if (type === 'write') state.jobs.push((state.current = { pings: 0 }));
        if (type === 'ping') state.current.pings += 1;
        else host.send(from, { type: 'answer', value });
      },
    });
    expect(story).toEqual([
      expect.stringMatching(/the state of server differs .* both state.jobs\[0\] and state.current/),
    ]);
  });

  it('shows only the differences between a log and its shorter copy', () => {
    const story = storyAfterPings({
      start: () => ({ log: [0, 1, 7].map((id) => ({ entry: { request: { id } } })) }),
      onMessage(state, { type }, from, host) {
        if (type === 'ping') return;
        host.send(from, { type: 'answer', value: state.log.at(-1).entry.request.id });
        if (type === 'write') state.log = structuredClone(state.log.slice(0, 2));
      },
    });
    expect(story).toContainEqual(
      expect.stringContaining('from client: log drops {entry: {request: {id: 7}}} at index 2; sends'),
    );
  });
});

it('points to the line where the initial boot threw', () => {
  const boot = (): never => {
    throw new Error('no settings');
  };
  const scenario: Scenario = {
    ...forgetful,
    build(plan) {
      const built = forgetful.build(plan);
      return { ...built, nodes: built.nodes.map((node) => ({ ...node, program: { ...server, start: boot } })) };
    },
  };
  const failure = failureOf(scenario, runSeed(scenario, '1'))!;
  expect(failure.violation.eventIndex).toBe(0);
  const story = withStory(scenario, failure).story!;
  expect(storyInLines(story)[0]).toBe('#0 server starts [throws Error: no settings]');
  expect(lineAt(story.focus!.place!)).toContain('no settings');
});
