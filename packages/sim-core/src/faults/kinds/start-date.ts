/**
 * Chooses the date at which a run starts. Nodes boot before the first fault, so the scenario reads the date from the plan
 * when it builds them. As a fault, the date is part of stories and failure files, and the shrinker can remove it.
 */
import type { FaultWindow } from '../../values/fault-data.ts';
import { formatDuration, MILLISECOND } from '../../values/time.ts';
import type { FaultDefinition } from '../fault-definition.ts';

export interface StartDateFault extends FaultWindow {
  readonly kind: 'start-date';
  readonly dateMillis: number;
  readonly reason?: string;
}

/** The year 2200. Later dates have no exact number of microseconds. */
export const LATEST_START_MILLIS = 7_258_118_400_000;

export const startDate: FaultDefinition<StartDateFault> = {
  kind: 'start-date',
  family: 'clocks',
  summary: 'the run starts shortly before midnight, the end of a month or a year, or a change of summer time',
  source: 'Microsoft Azure on February 29, 2012; node-cron #509 (a job stops at a change of summer time)',
  fields: [
    {
      name: 'dateMillis',
      type: 'count',
      max: LATEST_START_MILLIS,
      description: 'the date that processes see at the start of the run, in milliseconds since 1970',
    },
    { name: 'reason', type: 'text', default: null, description: 'what is special about the date, for reports' },
  ],
  needs: 'dates',
  frequency: 'often',
  isDrawnOnce: true,
  draw({ random, cluster: { dateChanges = [], endMicros } }) {
    if (dateChanges.length === 0) return [];
    const ofOffsets = dateChanges.filter(({ changesOffset }) => changesOffset);
    const { millis, name } = random.pick(ofOffsets.length > 0 && random.chance(400_000) ? ofOffsets : dateChanges);
    const leadMillis = random.int(1, Math.ceil(endMicros / MILLISECOND));
    const reason = `${formatDuration(leadMillis * MILLISECOND)} before ${name}`;
    return [{ kind: 'start-date', dateMillis: Math.max(0, millis - leadMillis), reason, at: 0 }];
  },
  inWords({ dateMillis, reason }) {
    // oxlint-disable-next-line no-restricted-globals -- reads no clock
    const date = new Date(dateMillis).toISOString();
    return `the run starts at ${date}${reason === undefined ? '' : `, ${reason}`}`;
  },
  begin: (_fault, _nodes, world) => world.sometimes('effect/start-date'),
};
