import {
  correctRaftRules,
  leaveJoint,
  votersOnly,
  type ChangeRequest,
  type ChangeStep,
} from '@barksim/barkfs-nodes/raft';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { requestedConfiguration } from '../../src/raft/properties/membership/requested-configuration.ts';

const step: fc.Arbitrary<ChangeStep> = fc.record({
  kind: fc.constantFrom('add-voter', 'add-learner', 'remove', 'update'),
  node: fc.integer({ min: -1, max: 5 }),
});
const request: fc.Arbitrary<ChangeRequest> = fc.record({
  type: fc.constant('change-request'),
  sequence: fc.constant(1),
  basis: fc.constant(0),
  steps: fc.array(step, { maxLength: 6 }),
  joint: fc.boolean(),
  autoLeave: fc.boolean(),
});

describe('the configuration after a request', () => {
  it('is the same in the reference implementation and the node program', async () => {
    await fc.assert(
      fc.property(fc.array(request, { maxLength: 8 }), (requests) => {
        let before = votersOnly([0, 1, 2, 3]);
        for (const each of requests) {
          const { configuration } = correctRaftRules.nextConfiguration(before, each);
          if (configuration === null) continue;
          expect(requestedConfiguration(before, each)).toEqual(configuration);
          before = configuration;
          if (before.outgoing.length > 0)
            expect(requestedConfiguration(before, null)).toEqual(leaveJoint(before).configuration);
        }
      }),
    );
  });
});
