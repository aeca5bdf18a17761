/** Finds the faults that have met the events of a story, and tells each with its end. */
import type { Fault, FaultDefinition, Micros } from '@barksim/sim-core';
import { faultInWords } from '../../model/describe-event.ts';
import type { SentMessage } from '../../model/message-fates.ts';
import type { Narration } from '../../model/narration.ts';
import type { ReplayedEvent } from '../../model/replayed-events.ts';
import type { PlacedSentence } from '../../model/run-event.ts';
import type { RunModel } from '../../model/run-model.ts';
import { describeUntoldFaults } from '../describe-faults.ts';

/** Of the faults that may have had no effect on the story, only the latest are told. */
const MAX_POSSIBLE = 3;

type Family = FaultDefinition['family'];

/** A time in which faults could affect an event. */
interface Exposure {
  readonly families: readonly Family[];
  readonly nodes: readonly string[];
  readonly fromMicros: Micros;
  readonly toMicros: Micros;
  /** Whether the effect of such a fault shows, as a restart or a cut link. */
  readonly isCertain: boolean;
}

export interface Chain {
  readonly events: readonly ReplayedEvent[];
  /** The messages that the story tells as lost. */
  readonly lost: readonly SentMessage[];
}

/** Without a chain, tells all faults that have started. A shrunk run needs each of them. */
export function describeFaults(model: RunModel, narration: Narration, chain: Chain | undefined): PlacedSentence[] {
  const { faults, effectiveFaults } = narration.ending;
  const started = (chain === undefined ? faults : effectiveFaults)
    .filter(({ status }) => status === 'active' || status === 'over')
    .map(({ fault }) => fault)
    .filter(({ kind }) => kind !== 'call-fault' && kind !== 'start-date')
    .sort((a, b) => a.at - b.at);
  // The date explains events long after the start, so every story tells it.
  const dates = faults.map(({ fault }) => fault).filter(({ kind }) => kind === 'start-date');
  const told = chain === undefined ? started : chooseFaults(started, listExposures(chain, narration, model), model);
  const inWords = (fault: Fault): string => faultInWords(fault, model.nodes.names, model.nodes.definitionOf(fault));
  return [
    ...dates.map((fault) => ({ eventIndex: 0, atMicros: 0, text: inWords(fault), isFault: true })),
    ...told.map((fault) => {
      const start = narration.events.find(
        ({ atMicros, header }) => atMicros === fault.at && header.kind === 'fault' && header.type === fault.kind,
      );
      const eventIndex = start?.index ?? model.timeline.indexAt(fault.at);
      return { eventIndex, atMicros: fault.at, text: inWords(fault), isFault: true };
    }),
    ...describeUntoldFaults(started.filter((fault) => !told.includes(fault)).map(({ kind }) => kind)).map(
      (sentence) => ({ ...sentence, eventIndex: model.violation!.eventIndex, atMicros: model.violation!.atMicros }),
    ),
  ];
}

function chooseFaults(faults: readonly Fault[], exposures: readonly Exposure[], { nodes }: RunModel): Fault[] {
  const meets = (fault: Fault, exposure: Exposure): boolean => {
    const { family, isMomentary, cuts } = nodes.definitionOf(fault) ?? {};
    const { until = Infinity } = fault as { readonly until?: Micros };
    // A step of a clock and damage on a disk stay.
    const endMicros = isMomentary === true && family !== 'clocks' && family !== 'disks' ? fault.at : until;
    const targets = nodes.targetsOf(fault);
    const [from, to] = exposure.nodes.map((name) => nodes.names.indexOf(name));
    const isNear =
      family === 'partitions'
        ? to !== undefined && cuts!(fault, { from: from!, to })
        : targets.length === 0 || targets.some((target) => exposure.nodes.includes(target));
    return (
      exposure.families.includes(family!) && isNear && fault.at <= exposure.toMicros && endMicros >= exposure.fromMicros
    );
  };
  const certain = faults.filter((fault) => exposures.some((each) => each.isCertain && meets(fault, each)));
  const possible = faults.filter((fault) => !certain.includes(fault) && exposures.some((each) => meets(fault, each)));
  return [...certain, ...possible.slice(-MAX_POSSIBLE)];
}

function listExposures({ events, lost }: Chain, narration: Narration, { nodes }: RunModel): Exposure[] {
  const members = nodes.names.filter((name) => nodes.printsState(name));
  return [...events.flatMap((event) => exposuresOfEvent(event, narration, members)), ...lost.map(exposureOfLoss)];
}

/** `members` only print their state. Their lost messages rarely show, so any partition among them may matter. */
function exposuresOfEvent(event: ReplayedEvent, { fates }: Narration, members: readonly string[]): Exposure[] {
  const { index, atMicros: toMicros, cause, changes } = event;
  const fromMicros = cause?.atMicros ?? toMicros;
  return changes.flatMap(({ node, hasBooted }): Exposure[] => {
    const own = { nodes: [node], fromMicros, toMicros, isCertain: false };
    if (hasBooted)
      return [
        { ...own, families: ['processes'], isCertain: true },
        { ...own, families: ['disks'] },
      ];
    const usesDisk = (event.accesses?.diskReads.size ?? 0) + (event.accesses?.diskWrites.size ?? 0) > 0;
    const isOdd = fates.describeArrival(index) !== '';
    return [
      { ...own, families: ['processes', 'clocks', 'load', ...(usesDisk ? (['disks'] as const) : [])] },
      ...(isOdd ? [{ ...own, families: ['links' as const], nodes: [node, event.header.from!] }] : []),
      ...members.map((member): Exposure => ({ ...own, families: ['partitions'], nodes: [member, node] })),
    ];
  });
}

function exposureOfLoss({ line, drop }: SentMessage): Exposure {
  const { reason } = drop!.data as { readonly reason: string };
  const time = { fromMicros: drop!.atMicros, toMicros: drop!.atMicros };
  if (reason === 'down') return { ...time, families: ['processes'], nodes: [line.to!], isCertain: true };
  const families: Family[] = reason === 'cut' ? ['partitions'] : reason === 'intervention' ? [] : ['links', 'load'];
  return { ...time, families, nodes: [line.from!, line.to!], isCertain: reason === 'cut' };
}

/** Tells when the liveness phase has ended the faults, whatever ends they had in the plan. */
export function describeHealing({ events }: Narration): PlacedSentence[] {
  const healing = events.find(({ header }) => header.type === 'core-healed');
  if (healing === undefined) return [];
  const { core } = healing.header.data as { readonly core: readonly string[] };
  const text = `All faults end for ${core.join(', ')}`;
  return [{ eventIndex: healing.index, atMicros: healing.atMicros, text, isFault: true }];
}
