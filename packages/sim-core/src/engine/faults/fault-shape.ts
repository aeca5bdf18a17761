/** Checks a fault against its definition. People edit faults in failure files, so every field is checked. */
import type { FaultField } from '../../values/fault-data.ts';
import { checkDelay } from '../../random/delay.ts';
import { ContractError } from '../../validation/contract-error.ts';
import type { FaultEffect, FaultEffects } from './fault-effect.ts';

const MILLION = 1_000_000;

/** Returns a description of the first problem, or undefined. `where` is the path of the fault in the plan. */
export function shapeProblem(value: unknown, where: string, kinds: FaultEffects): string | undefined {
  const fault = value as Readonly<Record<string, unknown>>;
  const kind = typeof value === 'object' && value !== null && 'kind' in value ? value.kind : undefined;
  const definition = kinds.get(kind);
  if (definition === undefined) {
    if (kind === undefined && Object.hasOwn(Object(value), 'when'))
      return `${where} is a trigger; expected it in \`triggers\` of the result of \`faults.draw\``;
    const found = kind === undefined ? `${where} has no kind` : `${where}.kind is ${formatValue(kind)}`;
    return `${found}; expected one of ${[...kinds.keys()].join(', ')}`;
  }
  return (
    missingField(definition, fault, where) ?? invalidField(definition, fault, where) ?? windowProblem(fault, where)
  );
}

function missingField(
  definition: FaultEffect,
  fault: Readonly<Record<string, unknown>>,
  where: string,
): string | undefined {
  if (!Object.hasOwn(fault, 'at')) return `${where}.at is missing`;
  for (const field of definition.fields) {
    if (field.default === undefined && !Object.hasOwn(fault, field.name)) return `${where}.${field.name} is missing`;
  }
  return undefined;
}

function invalidField(
  definition: FaultEffect,
  fault: Readonly<Record<string, unknown>>,
  where: string,
): string | undefined {
  for (const name of Object.keys(fault)) {
    // Paths are only built for errors, because every world checks its plan.
    if (name !== 'kind' && problemOfField(definition, name, fault[name], '') !== undefined)
      return problemOfField(definition, name, fault[name], `${where}.${name}`);
  }
  return undefined;
}

function problemOfField(definition: FaultEffect, name: string, value: unknown, at: string): string | undefined {
  if (name === 'at' || (name === 'until' && definition.isMomentary !== true)) {
    return integerProblem(value, at, 0, Number.MAX_SAFE_INTEGER);
  }
  const field = definition.fields.find((known) => known.name === name);
  if (field === undefined) {
    const instants = definition.isMomentary === true ? ['kind', 'at'] : ['kind', 'at', 'until'];
    const known = [...instants, ...definition.fields.map((one) => one.name)];
    return `${at} is not a known field; expected ${known.join(', ')}`;
  }
  // An undefined optional field counts as absent.
  if (value === undefined && field.default !== undefined) return undefined;
  return fieldProblem(field, value, at);
}

function windowProblem(fault: Readonly<Record<string, unknown>>, where: string): string | undefined {
  const { at, until } = fault as { at: number; until?: number };
  return until !== undefined && until < at
    ? `${where}.until is ${until}; expected ${at} (its "at") or later`
    : undefined;
}

function fieldProblem(field: FaultField, value: unknown, at: string): string | undefined {
  switch (field.type) {
    case 'ppm':
      return integerProblem(value, at, field.min ?? 0, field.max ?? MILLION);
    case 'micros':
    case 'count':
      return integerProblem(value, at, field.min ?? 0, field.max ?? Number.MAX_SAFE_INTEGER);
    case 'signed-ppm':
      return integerProblem(value, at, field.min ?? -MILLION, field.max ?? MILLION);
    case 'signed-micros':
      return integerProblem(value, at, field.min ?? Number.MIN_SAFE_INTEGER, field.max ?? Number.MAX_SAFE_INTEGER);
    case 'target':
      return targetProblem(value, at);
    case 'targets':
      return listProblem(value, at, targetProblem);
    case 'groups':
      return listProblem(value, at, (group, inner) => listProblem(group, inner, targetProblem));
    case 'pairs':
      return listProblem(value, at, pairProblem);
    case 'text':
      return typeof value === 'string' ? undefined : `${at} is ${formatValue(value)}; expected a string`;
    case 'texts':
      return listProblem(value, at, (item, inner) =>
        typeof item === 'string' ? undefined : `${inner} is ${formatValue(item)}; expected a string`,
      );
    case 'choice':
      return field.choices?.includes(value as string) === true
        ? undefined
        : `${at} is ${formatValue(value)}; expected one of ${field.choices?.join(', ')}`;
    case 'flag':
      return typeof value === 'boolean' ? undefined : `${at} is ${formatValue(value)}; expected true or false`;
    case 'delay':
      return delayProblem(value, at);
  }
}

function integerProblem(value: unknown, at: string, min: number, max: number): string | undefined {
  if (Number.isSafeInteger(value) && (value as number) >= min && (value as number) <= max) return undefined;
  const range = max === Number.MAX_SAFE_INTEGER ? `>= ${min}` : `from ${min} to ${max}`;
  return `${at} is ${formatValue(value)}; expected an integer${min === Number.MIN_SAFE_INTEGER ? '' : ` ${range}`}`;
}

function targetProblem(value: unknown, at: string): string | undefined {
  const isTarget =
    (Number.isSafeInteger(value) && (value as number) >= 0) || (typeof value === 'string' && value !== '');
  return isTarget ? undefined : `${at} is ${formatValue(value)}; expected a node id or a role`;
}

function listProblem(
  value: unknown,
  at: string,
  check: (item: unknown, at: string) => string | undefined,
): string | undefined {
  if (!Array.isArray(value)) return `${at} is ${formatValue(value)}; expected a list`;
  for (let index = 0; index < value.length; index += 1) {
    // Paths are only built for errors, because every world checks its plan.
    if (check(value[index], '') !== undefined) return check(value[index], `${at}[${index}]`);
  }
  return undefined;
}

function pairProblem(value: unknown, at: string): string | undefined {
  if (!Array.isArray(value) || value.length !== 2) return `${at} is ${formatValue(value)}; expected a list of two`;
  return listProblem(value, at, targetProblem);
}

function delayProblem(value: unknown, at: string): string | undefined {
  if (typeof value !== 'object' || value === null)
    return `${at} is ${formatValue(value)}; expected a delay, such as { "kind": "constant", "micros": 500 }`;
  try {
    checkDelay(value as never, at);
    return undefined;
  } catch (error) {
    if (error instanceof ContractError) return error.message;
    throw error;
  }
}

/** Formats a value for an error message: as JSON, at most 40 characters long. */
function formatValue(value: unknown): string {
  const text = typeof value === 'number' ? String(value) : (JSON.stringify(value) ?? String(value));
  return text.length <= 40 ? text : `${text.slice(0, 37)}...`;
}
