import fs from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { testProject } from '../../../testing/test-kit.ts';
import { withinProject } from '../src/project.ts';

it('wakes the thread pool every second during a command, so that a lost wakeup cannot hang it', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const access = vi.spyOn(fs, 'access');
  await withinProject(testProject(), () => vi.advanceTimersByTime(2_000));
  vi.advanceTimersByTime(2_000);
  expect(access).toHaveBeenCalledTimes(2);
});
