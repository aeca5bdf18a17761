/**
 * Warns if a check reads a collection or field that never exists. That suggests a typo, but isn't an error because the
 * check may be looking for data that only a bug would write.
 */
import type { EndRule } from '@barksim/authoring/internal';
import { WARNING_MICROS } from '@barksim/services/internal';
import { findRelay } from '../relay/real-server.ts';
import { MongoProtocol } from './mongo-protocol.ts';

export const NAMES_EXIST: EndRule = {
  rule: 'database/names-exist',
  // Skip runs with faults, which may prevent a program from writing anything.
  applies: ({ plan }) => plan.drawsNoFaults === true,
  suspect(group, node, view, { durationMicros }) {
    const protocol = findRelay(view.stateOf(node))?.protocol;
    if (!(protocol instanceof MongoProtocol)) return [];
    const missing = [...protocol.checkReader.hasExisted].filter(([, hasExisted]) => !hasExisted);
    return missing.map(([name]) => ({
      rule: NAMES_EXIST.rule,
      subject: `${group} never has ${name}`,
      expected: 'the collections and fields used by checks exist at some point',
      seen:
        `a check reads ${name}, which never exists in ${view.nameOf(node)}. ` +
        'If the name is misspelled, the check tests nothing',
      isWarning: true,
      node,
      dueMicros: durationMicros + WARNING_MICROS,
    }));
  },
};
