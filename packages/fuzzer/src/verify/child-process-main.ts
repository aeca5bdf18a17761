/**
 * Entry point for the process that `child-process.ts` spawns. It reads a request from stdin and replies on file
 * descriptor 3, because the scenario may print to stdout.
 */
import fs from 'node:fs';
import { serialize } from 'node:v8';
import { callFromEventLoop, recordTrail, runSeed, setTraps } from '@barksim/sim-core';
import { loadScenario } from '../seeds/load-scenario.ts';
import type { ProcessRequest } from './child-process.ts';
import { fingerprintOrError } from '../seeds/verify-batch.ts';

const REPLY = 3;

const request = JSON.parse(fs.readFileSync(0, 'utf8')) as ProcessRequest;
setTraps();
const scenario = await loadScenario(request.catalogUrl, request.scenario);
const { options, work } = request;
const run = (seed: string): string => fingerprintOrError(() => runSeed(scenario, seed, { ...options, strict: true }));
await callFromEventLoop(() => {
  if (work.kind === 'fingerprints') {
    for (const seed of work.seeds) fs.writeSync(REPLY, `${JSON.stringify([seed, run(seed)])}\n`);
  } else {
    for (const seed of work.history) run(seed);
    const reply = serialize(recordTrail(scenario, work.seed, { ...options, handlers: work.handlers }, work.window));
    for (let written = 0; written < reply.length;) written += fs.writeSync(REPLY, reply, written);
  }
});
