/** `explain`: finds the event that decided the failure. */
import { drawRisk, summarizeDecision, tellDecision } from '../../decision/describe-decision.ts';
import { findDecisionSync } from '../../decision/find-decision.ts';
import { formatStory } from '../../report/story-text.ts';
import type { Command } from '../command.ts';

export const explain: Command = {
  names: ['explain'],
  usage: 'explain',
  maxWords: 0,
  group: 'inspection',
  summary: 'find the event that decided the failure; takes some seconds',
  details: [
    'Continues the run many times from different events, with other random numbers and without further faults.',
    'The event after which most of these runs fail has decided the failure.',
  ],
  examples: ['explain'],
  run({ cursor: { timeline }, style: { palette, width } }) {
    const decision = findDecisionSync(timeline);
    if (decision === undefined) return ['No property was violated in this run.'];
    return [
      palette.strong(summarizeDecision(decision)),
      ...formatStory({ lines: tellDecision(timeline, decision), nodes: [] }, palette, width),
      palette.strong('Risk after each event'),
      ...drawRisk(decision).map((line) => `  ${line}`),
    ];
  },
};
