/** Drops the messages and skips the operations that a failure doesn't need. */
import type { Intervention, Plan, TraceLine } from '@barksim/sim-core';
import {
  changePlan,
  EVENTS_PER_FAULT,
  interventionsLeft,
  MAX_MISSES,
  type Candidate,
  type FailingRun,
  type Stage,
  type StageContext,
} from './failing-run.ts';

const RANDOM_LOSSES = ['lost', 'burst', 'corrupted'];

/** Dropping a message or skipping an operation must shorten the run by this fraction for the shrinker to keep it. */
const MIN_SAVING = 0.05;

/** Tries dropping all of a node's messages, then all messages on a link, then one type of message on a link. */
export function* silenceLinks(start: FailingRun, { scenario, found, trace }: StageContext): Stage {
  if (scenario.losesMessages === false) return start;
  let smallest = start;
  const groupings: ((sent: TraceLine) => string[])[] = [
    ({ from, to }) => [`${from} *`, `${to} *`],
    ({ from, to }) => [`${from}>${to} *`],
    ({ from, to, type }) => [`${from}>${to} ${type} *`],
  ];
  for (const namesOf of groupings) {
    for (const on of new Set(trace(smallest).filter(isSentToOther).flatMap(namesOf))) {
      if (interventionsLeft(smallest, found) <= 0) return smallest;
      smallest = (yield without(smallest, { on, action: 'drop' })) ?? smallest;
    }
  }
  return smallest;
}

/**
 * Drops individual messages and skips individual operations, working forward through the run. Gives up after
 * `MAX_MISSES` in a row, because trying them all takes quadratic time.
 */
export function* dropMessages(start: FailingRun, { scenario, found, trace }: StageContext): Stage {
  const { losesMessages = true } = scenario;
  let smallest = start;
  let all = interventionsOn(trace(smallest), losesMessages);
  let end = MAX_MISSES;
  for (let position = 0; position < Math.min(end, all.length); position += 1) {
    if (interventionsLeft(smallest, found) <= 0) break;
    const failing = yield without(smallest, all[position]!);
    if (failing === undefined) continue;
    smallest = failing;
    all = interventionsOn(trace(smallest), losesMessages);
    end = position + 1 + MAX_MISSES;
  }
  return smallest;
}

/**
 * Removes a plan's interventions, such as forced message drops, in ever smaller batches. A removal is kept if the run
 * still fails and doesn't get much longer.
 */
export function* restoreMessages(start: FailingRun): Stage {
  let smallest = start;
  for (let size = Math.ceil((start.plan.interventions?.length ?? 0) / 2); size >= 1; size >>= 1) {
    const all = smallest.plan.interventions ?? [];
    for (let end = all.length; end > 0; end -= size) {
      const restored = all.slice(Math.max(0, end - size), end).map(({ on }) => on);
      const interventions = smallest.plan.interventions?.filter(({ on }) => !restored.includes(on)) ?? [];
      smallest = (yield changePlan(smallest, { interventions }, smallest.events + EVENTS_PER_FAULT)) ?? smallest;
    }
  }
  return smallest;
}

/** Creates a candidate that drops one more message or operation. It's only kept if the run gets noticeably shorter. */
function without(smallest: FailingRun, added: Intervention): Candidate {
  const saving = Math.max(EVENTS_PER_FAULT, Math.ceil(MIN_SAVING * smallest.events));
  return changePlan(smallest, addInterventions(smallest.plan, [added]), smallest.events - saving);
}

function isSentToOther({ kind, from, to }: TraceLine): boolean {
  return kind === 'send' && from !== to;
}

/** Returns one intervention to skip each operation and, if `losesMessages` is set, one to drop each message. */
function interventionsOn(lines: readonly TraceLine[], losesMessages: boolean): Intervention[] {
  return targetsIn(lines).flatMap((on, at): Intervention[] => {
    if (on === undefined) return [];
    if (lines[at]!.kind === 'invoke') return [{ on, action: 'skip' }];
    return losesMessages ? [{ on, action: 'drop' }] : [];
  });
}

/** Converts the network's random losses into explicit interventions. */
export function lostMessages(lines: readonly TraceLine[]): Intervention[] {
  const targets = targetsIn(lines);
  let lastSent = '';
  return lines.flatMap(({ kind, data }, at): Intervention[] => {
    if (kind === 'send') lastSent = targets[at] ?? lastSent;
    const isLost = kind === 'drop' && RANDOM_LOSSES.includes((data as { reason: string }).reason);
    // Random losses happen at send time, so the drop refers to the last message sent.
    return isLost ? [{ on: lastSent, action: 'drop' }] : [];
  });
}

/** For each line that sends a message or starts an operation, returns its name in an intervention. */
function targetsIn(lines: readonly TraceLine[]): (string | undefined)[] {
  const counts = new Map<string, number>();
  return lines.map((line) => {
    if (line.kind !== 'invoke' && !isSentToOther(line)) return undefined;
    const name = line.kind === 'invoke' ? `${line.node} operation` : `${line.from}>${line.to} ${line.type}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
    return `${name} #${counts.get(name)}`;
  });
}

export function addInterventions(
  { interventions = [] }: Plan,
  added: readonly Intervention[],
): Pick<Plan, 'interventions'> {
  return { interventions: [...interventions, ...added] };
}
