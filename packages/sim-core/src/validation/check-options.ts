/** Validates times, counts and probabilities in the options of a scenario. */
import { WIDEST_SPREAD, type Micros } from '../values/time.ts';
import { ContractError } from './contract-error.ts';

const MILLION = 1_000_000;

/** Throws ContractError unless `min` and `max` are valid durations and `min` <= `max`. */
export function checkRange(min: Micros, max: Micros, name: string): void {
  checkMicros(min, name);
  checkMicros(max, name);
  if (min > max) throw new ContractError(`${name} are ${min} and ${max}: expected min <= max`);
}

/** Throws ContractError unless the value is a non-negative integer. */
export function checkMicros(value: Micros, name: string): void {
  if (!Number.isSafeInteger(value) || value < 0) {
    throw new ContractError(`${name} is ${value}: expected microseconds, an integer >= 0`);
  }
}

/** Like `checkMicros`, with the upper limit `WIDEST_SPREAD`. */
export function checkSpread(value: Micros, name: string): void {
  checkMicros(value, name);
  if (value > WIDEST_SPREAD)
    throw new ContractError(`${name} is ${value}: expected at most ${WIDEST_SPREAD} microseconds`);
}

/** Throws ContractError unless the value is an integer >= `least`. */
export function checkCount(value: number, least: number, name: string): void {
  if (!Number.isSafeInteger(value) || value < least)
    throw new ContractError(`${name} is ${value}: expected an integer >= ${least}`);
}

/** Throws ContractError unless the value is a probability in parts per million. */
export function checkPpm(value: number, name: string): void {
  if (!Number.isInteger(value) || value < 0 || value > MILLION) {
    throw new ContractError(`${name} is ${value}: expected parts per million, an integer from 0 to ${MILLION}`);
  }
}
