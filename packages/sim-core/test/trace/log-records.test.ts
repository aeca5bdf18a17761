import { expect, it } from 'vitest';
import { readLogRecord } from '../../src/trace/log-records.ts';

it.each([
  ['{not JSON}', undefined],
  ['{"msg":"no level"}', undefined],
  ['{"level":30,"msg":"up","pid":1}', { text: 'up', isRoutine: true }],
  ['{"level":"INFO","message":"up","port":80}', { text: 'up {"port":80}', isRoutine: true }],
  ['{"level":"warn","message":"slow"}', { text: 'slow', isRoutine: false }],
  ['{"level":40,"msg":"lost","err":"EIO"}', { text: 'lost {"err":"EIO"}', error: 'lost: EIO', isRoutine: false }],
])('parses %s as %j', (line, record) => {
  expect(readLogRecord(line)).toEqual(record);
});
