import { runsOfZoo, testStories } from './support/wrong-events.ts';

testStories('BarkFS', runsOfZoo('barkfs'));
