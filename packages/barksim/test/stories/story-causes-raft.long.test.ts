import { runsOfZoo, testStories } from './wrong-events.ts';

testStories('Raft', runsOfZoo('raft'));
