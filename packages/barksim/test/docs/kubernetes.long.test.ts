/** Tests the Kubernetes manifest in `templates` without a cluster, by running its containers' commands in a shell. */
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { Job } from 'kubernetes-models/batch/v1/Job';
import { ConfigMap } from 'kubernetes-models/v1/ConfigMap';
import { PersistentVolumeClaim } from 'kubernetes-models/v1/PersistentVolumeClaim';
import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { filesIn, workingDirectory } from '../../../../testing/test-kit.ts';
import { EXIT } from '../../src/exit-status.ts';
import { barksim } from '../support/run-barksim.ts';
import { writeTinyProject } from '../support/tiny-project.ts';

const MANIFEST = fs.readFileSync(new URL('../../templates/kubernetes.yml', import.meta.url), 'utf8');
const objects: any[] = parseAllDocuments(MANIFEST).map((document) => document.toJS());
const [config, claim, fuzz, merge] = objects;

describe('the manifest', () => {
  const MODELS: Record<string, new (data: any) => { validate(): void }> = { ConfigMap, PersistentVolumeClaim, Job };

  /** Returns one copy of `value` per leaf, with that leaf replaced by a type that no field allows. */
  function withWrongLeaf(value: any): any[] {
    if (typeof value !== 'object') return [[[]]];
    return Object.keys(value).flatMap((key) =>
      withWrongLeaf(value[key]).map((wrong) => Object.assign(structuredClone(value), { [key]: wrong })),
    );
  }

  it.each(objects)('has a $kind $metadata.name that matches the Kubernetes schema', (object) => {
    const validate = (data: unknown) => () => new MODELS[object.kind]!(data).validate();
    expect(validate(object)).not.toThrow();
    // The schema ignores unknown fields, so a misspelled one would accept any value.
    const { apiVersion, kind, ...fields } = object;
    for (const wrong of withWrongLeaf(fields))
      expect(validate({ apiVersion, kind, ...wrong }), `${JSON.stringify(wrong)}`).toThrow(/must/);
  });

  it('has an index for each shard, and gives both Jobs the same settings and volume', () => {
    expect(fuzz.spec).toMatchObject({ completionMode: 'Indexed', completions: Number(config.data.SHARDS) });
    for (const job of [fuzz, merge]) {
      expect(job.spec.template.spec).toMatchObject({
        containers: [
          {
            envFrom: [{ configMapRef: { name: config.metadata.name } }],
            volumeMounts: [{ name: 'results', mountPath: config.data.RESULTS }],
          },
        ],
        volumes: [{ name: 'results', persistentVolumeClaim: { claimName: claim.metadata.name } }],
      });
    }
  });

  it.each([fuzz, merge])('runs $metadata.name as the `restricted` Pod Security profile requires', ({ spec }) => {
    expect(spec.template.spec).toMatchObject({
      securityContext: { runAsNonRoot: true, seccompProfile: { type: 'RuntimeDefault' } },
      containers: [{ securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } } }],
    });
  });

  it("doesn't count evictions as retries, and doesn't retry a verdict", () => {
    expect(fuzz.spec.podReplacementPolicy).toBe('Failed');
    expect(fuzz.spec.podFailurePolicy.rules).toMatchObject([
      { action: 'Ignore', onPodConditions: [{ type: 'DisruptionTarget' }] },
      { action: 'Ignore', onExitCodes: { values: [130, 143] } },
      { action: 'FailIndex', onExitCodes: { values: [EXIT.violation, EXIT.inconclusive] } },
    ]);
  });
});

describe("the Jobs' commands", () => {
  const at = (file: string): string => path.join(workingDirectory(), file);

  function writeProject(scenario: string): void {
    fs.writeFileSync(at('package.json'), '{"devDependencies":{"barksim":"*"}}');
    writeTinyProject();
    fs.writeFileSync(at('counter.sim.ts'), `import { ticks } from './tiny.sim.mjs'; export default ${scenario};`);
  }

  /** Runs a container's command, with a smaller campaign than the manifest specifies. */
  async function runPod(job: any, variables: Record<string, string> = {}) {
    const { command } = job.spec.template.spec.containers[0];
    const [shell, flag, script] = command.map((word: string) => word.replace('999999', '000001'));
    const small = { SHARDS: '2', WORKERS: '1', RESULTS: at('results') };
    const env = { PATH: process.env['PATH'], ...config.data, ...small, ...variables };
    // The shell only expands barksim's arguments.
    const printing = script.replace('exec node_modules/.bin/barksim ', `printf '%s\\n' `);
    const words = spawnSync(shell, [flag, printing], { cwd: workingDirectory(), env, encoding: 'utf8' }).stdout;
    const { status, stdout, stderr } = await barksim(words.trimEnd().split('\n'));
    return { status, output: stdout + stderr };
  }

  const runIndex = (index: number) => runPod(fuzz, { JOB_COMPLETION_INDEX: String(index) });

  it('fail while a shard is missing, and pass once all are present', async () => {
    writeProject("{ ...ticks, name: 'counter' }");
    expect(await runIndex(0)).toMatchObject({ status: 0 });
    const [shard] = filesIn('results/1/1');
    expect(fs.readFileSync(at(`results/1/1/${shard}`), 'utf8'), 'the first seed of campaign 1').toContain('1000000');
    expect(await runPod(merge)).toEqual({ status: 2, output: expect.stringContaining('missing shards 2/2') });
    expect(await runIndex(1)).toMatchObject({ status: 0 });
    expect(await runPod(merge)).toMatchObject({ status: 0 });
  });

  it('fail a shard that finds a violation, keep its file, and fail in the merge', async () => {
    writeProject("{ ...ticks, name: 'counter', build: (plan) => ticks.build(plan, 'skips') }");
    for (const index of [0, 1]) expect(await runIndex(index)).toMatchObject({ status: 1 });
    expect(await runPod(merge)).toEqual({ status: 1, output: expect.stringContaining('counts ticks') });
    expect(filesIn('results/1/1')).toContain('counter.seed-no-faults.json');
  });

  it('fail the pod of a shard that cannot run', async () => {
    writeProject('broken');
    expect(await runIndex(0)).toMatchObject({ status: 2 });
  });
});
