import { LADDER, readExerciseFile, solutionOf } from '@barksim/course';
import { findFailingSeed, loadAttempt, wrongSolutionsOf } from '../support/course-attempts.ts';
import { testStories, type PlantedRun } from './wrong-events.ts';

testStories(
  'course',
  LADDER.flatMap((exercise) =>
    wrongSolutionsOf(exercise).map(({ name, text, violates }): [string, () => PlantedRun] => [
      `${exercise.name}/${name}`,
      () => {
        const { scenario, seed } = findFailingSeed(loadAttempt(exercise, text), { violates })!;
        const solved = loadAttempt(exercise, solutionOf(readExerciseFile(exercise, exercise.file)));
        return { scenario, seed, correct: solved.find((each) => each.name === scenario.name)! };
      },
    ]),
  ),
);
