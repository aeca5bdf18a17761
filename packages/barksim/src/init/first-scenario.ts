/** Chooses the scenario that `barksim init` writes: one for the service of the project, or else an example. */
import { readTemplate } from '../templates.ts';
import { debianPackagesOf, describeServers } from './find-servers.ts';
import { serviceScenario, workingRoutes } from './service-scenario.ts';
import { findStartCommand } from './start-command.ts';
import type { UserProject } from './user-project.ts';

export interface FirstScenario {
  readonly name: string;
  /** Relative to the directory of the project. */
  readonly file: string;
  readonly text: string;
  /** The name of its test, and the number of seeds there. */
  readonly claim: string;
  readonly seeds: number;
  /** The arguments of `barksim fuzz` to try next, and what they do. */
  readonly next: readonly [args: string, effect: string];
  /** Says what was found in the project. */
  readonly note?: string;
  /** The real servers that CI must install. */
  readonly debianPackages?: readonly string[];
}

export async function chooseFirstScenario(project: UserProject): Promise<FirstScenario> {
  const start = findStartCommand(project);
  if (start === undefined) return counterOf(project);
  const service = await (await import('./try-service.ts')).tryService(project, start);
  if (typeof service === 'string') {
    // Without a start script, the project is probably a library.
    if (project.startScripts.length === 0) return counterOf(project);
    const note = `${start.file} does not run as a service in a simulation yet: ${service}. This is an example instead.`;
    return { ...counterOf(project), note };
  }
  const file = `sim/service.sim.${project.extension}`;
  const routes = workingRoutes(service);
  const steps =
    routes.length > 0
      ? `The workload calls ${routes.join(', ')}.`
      : `No route works without the right data, so the test fails until you write a step in ${file}.`;
  return {
    name: 'service',
    file,
    text: serviceScenario(service, project.isTypeScript),
    claim: 'the service survives faults',
    seeds: 50,
    next: ['--time 1m', 'searches for a minute, and shows what was tested'],
    note: `${start.file} listens on port ${service.port}. ${describeServers(service)}${steps}`,
    debianPackages: debianPackagesOf(service),
  };
}

function counterOf({ extension, isTypeScript }: UserProject): FirstScenario {
  return {
    name: 'counter',
    file: `sim/counter.sim.${extension}`,
    text: readTemplate(`counter.sim.${isTypeScript ? 'ts' : 'js'}`),
    claim: 'the counter is linearizable',
    seeds: 200,
    next: ['--bug answers-before-saving', 'plants a bug in the counter, and finds it'],
  };
}
