/**
 * The tables in this folder say what a simulated process gets for each part of Node.js. A part that no table names is
 * refused, so that an addition to Node.js cannot reach the real disk, network or clock unnoticed.
 */
import process from 'node:process';
import { notSimulated, notSimulatedObject, USE_SUBSTITUTE } from '../errors/not-simulated.ts';

/** The members of an object. Each list has names, separated by white space. Constants such as numbers need no entry. */
export interface Classification {
  /** Node's own. They have no effect outside of the program, or run on a simulated binding. */
  readonly passed?: string;
  /** barksim replaces them. */
  readonly simulated?: string;
  /** They throw an error that names them. */
  readonly refused?: string;
  /** What to do instead of using a refused member. */
  readonly wayOut?: string;
}

export function namesIn(list = ''): string[] {
  return list.match(/\S+/g) ?? [];
}

const classifiedNames = new WeakMap<Classification, ReadonlySet<string>>();

/** Returns the own members of `owner` that the classification does not name. Does not call getters. */
export function findUnclassified(owner: object, classification: Classification): string[] {
  let known = classifiedNames.get(classification);
  if (known === undefined) {
    const { passed, simulated, refused } = classification;
    known = new Set(['constructor', 'prototype', ...[passed, simulated, refused].flatMap((list) => namesIn(list))]);
    classifiedNames.set(classification, known);
  }
  // Tools keep their private state under names such as `__vitest_worker__`. Node.js has no such names.
  return Object.getOwnPropertyNames(owner).filter(
    (name) => !known.has(name) && !name.startsWith('__') && !isConstant(Object.getOwnPropertyDescriptor(owner, name)!),
  );
}

function isConstant(property: PropertyDescriptor): boolean {
  return 'value' in property && Object(property.value) !== property.value;
}

/** A member that a process must not use. */
export interface Denial {
  readonly name: string;
  readonly wayOut: string | undefined;
  /** Whether programs call it. Otherwise, it may be an object. */
  readonly isFunction: boolean;
}

const UNCLASSIFIED = `barksim does not know whether it is safe on Node.js ${process.versions.node}: ${USE_SUBSTITUTE}`;

/** Returns the refused members that `owner` has, and its unclassified ones. */
export function findDenials(owner: object, classification: Classification): Denial[] {
  const deny = (name: string, wayOut: string | undefined): Denial => {
    const property = Object.getOwnPropertyDescriptor(owner, name)!;
    // Node.js loads many classes in getters.
    const isFunction = 'value' in property ? typeof property.value === 'function' : /^[A-Z]/.test(name);
    return { name, wayOut, isFunction };
  };
  const refused = namesIn(classification.refused).filter((name) => Object.hasOwn(owner, name));
  return [
    ...refused.map((name) => deny(name, classification.wayOut)),
    ...findUnclassified(owner, classification).map((name) => deny(name, UNCLASSIFIED)),
  ];
}

/** Returns the value that takes the place of a denied member. `what` names it in the error. */
export function refusalOf(what: string, { wayOut, isFunction }: Denial): unknown {
  return isFunction ? notSimulated(what, wayOut) : notSimulatedObject(what, wayOut);
}
