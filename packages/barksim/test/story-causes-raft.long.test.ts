import { runsOfZoo, testStories } from './support/wrong-events.ts';

testStories('Raft', runsOfZoo('raft'));
