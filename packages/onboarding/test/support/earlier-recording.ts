/** For the tests of `barksim record`, which replaces only the files that it has written itself. */
export { replaceFile as writeEarlierRecording } from '../../src/record/saved-files.ts';
