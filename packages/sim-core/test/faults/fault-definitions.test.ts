import { describe, expect, it } from 'vitest';
import { FAULT_DEFINITIONS, FAULT_KINDS, faultProblem, type FaultField } from '../../src/index.ts';

/** A valid value for a field. */
function sample(field: FaultField): unknown {
  switch (field.type) {
    case 'text':
      return 'raft/';
    case 'texts':
      return ['raft/'];
    case 'choice':
      return field.choices?.[0];
    case 'flag':
      return true;
    case 'target':
      return 'leader';
    case 'targets':
      return [0, 'leader'];
    case 'groups':
      return [[0], ['leader']];
    case 'pairs':
      return [[0, 'leader']];
    case 'delay':
      return { kind: 'constant', micros: 5 };
    default:
      return Math.max(field.min ?? 1, 1);
  }
}

/** An invalid value for a field. */
function nonsense(field: FaultField): unknown {
  return field.type === 'text' || field.type === 'flag' ? 5 : -0.5;
}

describe.each(FAULT_DEFINITIONS.map((definition) => [definition.kind, definition] as const))(
  'the definition of %s',
  (kind, definition) => {
    const complete = {
      kind,
      at: 1,
      ...Object.fromEntries(definition.fields.map((field) => [field.name, sample(field)])),
    };

    it('has a kind, a summary and a source', () => {
      expect(FAULT_KINDS).toContain(kind);
      expect(definition.summary).toMatch(/^[^A-Z].{15,}[^.]$/);
      expect(definition.source.length).toBeGreaterThan(10);
      for (const field of definition.fields) expect(field.description.length).toBeGreaterThan(5);
    });

    it('accepts a fault with all fields, and requires those without a default', () => {
      expect(faultProblem(complete, 'it')).toBeUndefined();
      for (const { name, default: byDefault } of definition.fields) {
        const { [name]: _, ...rest } = complete as Record<string, unknown>;
        if (byDefault === undefined) expect(faultProblem(rest, 'it')).toContain(`it.${name} is missing; expected `);
        else expect(faultProblem(rest, 'it')).toBeUndefined();
      }
    });

    it('rejects invalid values and says which field is wrong', () => {
      for (const field of definition.fields) {
        expect(faultProblem({ ...complete, [field.name]: nonsense(field) }, 'it')).toMatch(
          new RegExp(`^it\\.${field.name}\\b.*; expected`),
        );
      }
    });

    it('only accepts an end time if the fault has a duration', () => {
      const problem = faultProblem({ ...complete, until: 5 }, 'it');
      if (definition.isMomentary === true) expect(problem).toMatch(/^it\.until is not a known field/);
      else expect(problem).toBeUndefined();
    });
  },
);
