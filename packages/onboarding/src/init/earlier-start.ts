/** Caches what `init` learned from starting the service, so that the next `init` only has to try the workload. */
import fs from 'node:fs';
import path from 'node:path';
import { digestOf, findCache, storeInCache } from '@barksim/processes';
import { digestSources } from '@barksim/servers/internal';
import type { Draft } from './draft.ts';
import { SERVER_KINDS } from './server-kinds.ts';
import type { Attempt } from './try-service.ts';

export class EarlierStart {
  readonly #first: Draft;
  readonly #digest: string;

  /** A cached result is reused only if the source files, environment and `--data` value (`answer`) are unchanged. */
  constructor(first: Draft, answer: string | undefined) {
    const sources = digestSources({ command: '', inputs: [], cwd: first.base, databases: [] });
    this.#first = first;
    this.#digest = digestOf(first.base, sources, first.givenEnv, answer);
  }

  /** Caches a draft scenario and its dry run, if the service booted. Its source code, `scenario`, is in the key. */
  save(scenario: string, { draft, dryRun }: Attempt): void {
    const servers = draft.servers.map((server) => ({ ...server, kind: server.kind.create }));
    const saved = {
      draft: { ...draft, copy: undefined },
      servers,
      dryRun: { ...dryRun, report: undefined, output: [] },
    };
    if (dryRun.hasBooted) storeInCache(this.#pathFor(scenario), JSON.stringify(saved));
  }

  /** Returns what `save` cached for this scenario source code, if anything. The dry run has no report or output. */
  recall(scenario: string): Attempt | undefined {
    if (!fs.existsSync(this.#pathFor(scenario))) return undefined;
    const { draft, servers, dryRun } = JSON.parse(fs.readFileSync(this.#pathFor(scenario), 'utf8'));
    for (const server of servers) server.kind = SERVER_KINDS.find(({ create }) => create === server.kind);
    const { copy, start } = this.#first;
    return { draft: { ...draft, copy, servers, start: { ...draft.start, framework: start.framework } }, dryRun };
  }

  #pathFor(scenario: string): string {
    return path.join(findCache('profiles'), `start-${digestOf(this.#digest, scenario)}.json`);
  }
}
