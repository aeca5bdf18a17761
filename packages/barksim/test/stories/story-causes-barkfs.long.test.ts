import { runsOfZoo, testStories } from './wrong-events.ts';

testStories('BarkFS', runsOfZoo('barkfs'));
