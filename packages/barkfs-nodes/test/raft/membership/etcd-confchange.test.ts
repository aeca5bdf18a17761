/** Runs etcd's test cases for configuration changes (etcd-io/raft, `confchange/testdata`). */
import { expect } from 'vitest';
import type { NodeId } from '@barksim/sim-core';
import type { ChangeStep } from '../../../src/raft/membership/change.ts';
import { changeSimply, enterJoint, leaveJoint } from '../../../src/raft/membership/change.ts';
import type { Configuration } from '../../../src/raft/membership/configuration.ts';
import { EMPTY_CONFIGURATION, formatConfiguration, membersOf } from '../../../src/raft/membership/configuration.ts';
import { NOBODY } from '../../../src/raft/messages.ts';
import type { Command } from './datadriven.ts';
import { testFilesOfEtcd } from './datadriven.ts';

const KINDS: Record<string, ChangeStep['kind']> = { v: 'add-voter', l: 'add-learner', r: 'remove', u: 'update' };

/** Runs the commands in one file. Each command adds an entry to the log. */
class Harness {
  #configuration: Configuration = EMPTY_CONFIGURATION;
  /** Each member's next index, which is where the log ended when the member was added. */
  #next = new Map<NodeId, number>();
  #lastIndex = 0;

  run(command: Command): string {
    const { configuration, refusal } = this.#change(command);
    const lastIndex = this.#lastIndex;
    this.#lastIndex += 1;
    if (refusal !== null) return refusal;
    const members = membersOf(configuration);
    for (const known of this.#next.keys()) if (!members.includes(known)) this.#next.delete(known);
    for (const member of members) if (!this.#next.has(member)) this.#next.set(member, Math.max(lastIndex, 1));
    this.#configuration = configuration;
    const rows = members.map((member) => {
      const learner = configuration.learners.includes(member) ? ' learner' : '';
      return `${member}: StateProbe match=0 next=${this.#next.get(member)}${learner}`;
    });
    return [formatConfiguration(configuration), ...rows].join('\n');
  }

  #change(command: Command) {
    const steps: ChangeStep[] = [];
    for (const word of command.input.split(/\s+/).filter((text) => text !== '')) {
      // In etcd, ids start at 1, and 0 means no node.
      const id = Number(word.slice(1));
      steps.push({ kind: KINDS[word[0]!]!, node: id === 0 ? NOBODY : id });
    }
    if (command.name === 'simple') return changeSimply(this.#configuration, steps);
    if (command.name === 'leave-joint') return leaveJoint(this.#configuration);
    expect(command.name).toBe('enter-joint');
    return enterJoint(this.#configuration, steps, command.args.get('autoleave')?.[0] === 'true');
  }
}

testFilesOfEtcd('confchange', () => {
  const harness = new Harness();
  return (command) => harness.run(command);
});
