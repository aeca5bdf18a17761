export { compare, DEMONSTRATIONS } from './demonstrations/index.ts';
export { exercisePrograms, readExerciseFile } from './exercise-files.ts';
export { skeletonOf, solutionOf } from './holes.ts';
export { LADDER, type Exercise } from './ladder.ts';
