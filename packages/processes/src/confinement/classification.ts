/**
 * The tables in this folder define how each Node.js API behaves in a simulated process. Anything that isn't listed is
 * refused, so that a new API can't silently reach the real disk, network or clock.
 */
import process from 'node:process';
import { notSimulated, notSimulatedObject, USE_SUBSTITUTE } from '../errors/not-simulated.ts';
import { memoize } from '../memoize.ts';

/** How each of an object's members is handled, as whitespace-separated lists of names. Constants can be omitted. */
export interface Classification {
  /** Members that are passed through, because they have no outside effects or run on a simulated binding. */
  readonly passed?: string;
  /** Members that barksim replaces. */
  readonly simulated?: string;
  /** Members that throw an error when they are used. */
  readonly refused?: string;
  /** The alternative that the error message suggests for a refused member. */
  readonly advice?: string;
}

export function namesIn(list = ''): string[] {
  return list.match(/\S+/g) ?? [];
}

const classifiedNames = memoize(({ passed, simulated, refused }: Classification) => {
  return new Set(['constructor', 'prototype', ...[passed, simulated, refused].flatMap((list) => namesIn(list))]);
}, new WeakMap());

/** Returns the own properties of `owner` that the classification doesn't list. Doesn't invoke getters. */
export function findUnclassified(owner: object, classification: Classification): string[] {
  const known = classifiedNames(classification);
  // Tools keep their private state under names such as `__vitest_worker__`. Node.js has no such names.
  return Object.getOwnPropertyNames(owner).filter(
    (name) => !known.has(name) && !name.startsWith('__') && !isConstant(Object.getOwnPropertyDescriptor(owner, name)!),
  );
}

function isConstant(property: PropertyDescriptor): boolean {
  return 'value' in property && Object(property.value) !== property.value;
}

/** A Node.js API member that throws in a simulated process, because it is listed as refused or not listed at all. */
export interface Denial {
  readonly name: string;
  readonly advice: string | undefined;
  /** Whether the member is a function or class, as opposed to an object. */
  readonly isFunction: boolean;
}

const UNCLASSIFIED = `barksim does not know whether it is safe on Node.js ${process.versions.node}: ${USE_SUBSTITUTE}`;

export function findDenials(owner: object, classification: Classification): Denial[] {
  const deny = (name: string, advice: string | undefined): Denial => {
    const property = Object.getOwnPropertyDescriptor(owner, name)!;
    // Node.js loads many classes lazily through getters, so recognize those classes by name.
    const isFunction = 'value' in property ? typeof property.value === 'function' : /^[A-Z]/.test(name);
    return { name, advice, isFunction };
  };
  const refused = namesIn(classification.refused).filter((name) => Object.hasOwn(owner, name));
  return [
    ...refused.map((name) => deny(name, classification.advice)),
    ...findUnclassified(owner, classification).map((name) => deny(name, UNCLASSIFIED)),
  ];
}

/** Returns a stub that throws when a program uses a disallowed API. `what` is the API's name in the error message. */
export function refusalOf(what: string, { advice, isFunction }: Denial): unknown {
  return isFunction ? notSimulated(what, advice) : notSimulatedObject(what, advice);
}
