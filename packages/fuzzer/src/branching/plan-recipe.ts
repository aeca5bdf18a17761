/**
 * Draws plans that resemble an earlier one. As in Zest (Padhye et al., ISSTA 2019), we mutate the random choices behind
 * a plan rather than the plan itself, so every mutant is a plan that the scenario could have drawn.
 */
import {
  SeededStreams,
  type DrawPurpose,
  type Plan,
  type RandomStream,
  type RandomStreams,
  type Scenario,
} from '@barksim/sim-core';
import { withGuards } from '@barksim/sim-core/internal';

/** Replaces each of the plan generator's random choices with probability `ppm` (parts per million). */
interface Mutation {
  readonly seed: string;
  readonly ppm: number;
}

/** The inputs needed to regenerate a plan: a seed, and the mutations applied to its random choices. */
export interface PlanRecipe extends DrawPurpose {
  readonly seed: string;
  readonly mutations: readonly Mutation[];
}

/**
 * Generates a plan whose run only checks for user-visible harm, such as data loss. That holds even if the recipe's
 * `onlyHarm` is false, which just makes the generator keep the fault-free period that progress checks need.
 */
export function drawFromRecipe(scenario: Scenario, { seed, mutations, onlyHarm }: PlanRecipe): Plan {
  return withGuards(() => {
    scenario.learning?.learn(true);
    const streams = mutations.reduce<RandomStreams>(mutateStreams, new SeededStreams(seed));
    return { ...scenario.draw(streams, { onlyHarm }), onlyHarm: true };
  });
}

function mutateStreams(original: RandomStreams, { seed, ppm }: Mutation): RandomStreams {
  const others = new SeededStreams(seed);
  return { seed: original.seed, stream: (name) => mix(original.stream(name), others.stream(name), ppm) };
}

function mix(original: RandomStream, other: RandomStream, ppm: number): RandomStream {
  function choose<Value>(draw: (random: RandomStream) => Value): Value {
    // Both streams always advance, so that later choices stay the same.
    const kept = draw(original);
    const replacement = draw(other);
    return other.chance(ppm) ? replacement : kept;
  }
  return {
    next: () => choose((random) => random.next()),
    int: (low, high) => choose((random) => random.int(low, high)),
    chance: (truePpm) => choose((random) => random.chance(truePpm)),
    pick: (items) => choose((random) => random.pick(items)),
  };
}
