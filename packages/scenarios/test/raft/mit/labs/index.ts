import type { Scenario } from '@barksim/authoring';
import { lab3A } from './lab-3a.ts';
import { lab3B } from './lab-3b.ts';
import { lab3C } from './lab-3c.ts';
import { lab3D } from './lab-3d.ts';
import { lab4A } from './lab-4a.ts';
import { lab4B } from './lab-4b.ts';
import { lab4C } from './lab-4c.ts';

/**
 * The tests from labs 3 and 4 of MIT 6.5840 (2025), in their original order. They follow each test's intent without
 * using any lab code, and some have fewer failures or shorter rounds. Lab 5 is omitted because it needs sharding.
 */
export const mitScenarios: readonly Scenario[] = [...lab3A, ...lab3B, ...lab3C, ...lab3D, ...lab4A, ...lab4B, ...lab4C];
