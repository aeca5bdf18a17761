import path from 'node:path';
import { XMLParser, XMLValidator } from 'fast-xml-parser';
import { beforeEach, describe, expect, it } from 'vitest';
import { linkPackages, SLOW, workingDirectory, writeProject } from '../../../../../testing/test-kit.ts';
import { githubReporter } from '../../../src/cli/campaign-reports/campaign-github.ts';
import { junitReporter } from '../../../src/cli/campaign-reports/campaign-junit.ts';
import { barksim, inShell } from '../../support/run-barksim.ts';
import { FAILING, readProjectFile, writeTinyProject } from '../../support/tiny-project.ts';

beforeEach(writeTinyProject);

const CAMPAIGN = ['fuzz', ...FAILING, '--seeds', '6', '--no-shrink'];

/** Parses JUnit XML. `testcase` is always an array, even if there is only one. */
function parseXml(text: string): any {
  expect(XMLValidator.validate(text)).toBe(true);
  const isArray = (name: string): boolean => name === 'testcase';
  return new XMLParser({ ignoreAttributes: false, attributeNamePrefix: '', isArray }).parse(text).testsuites;
}

describe('reporters', () => {
  it('can be combined, with text printed and documents written to files', async () => {
    const reporters = [
      '--reporter',
      'github',
      '--reporter',
      'junit=reports/barksim.xml',
      '--reporter',
      'json=result.json',
    ];
    const summary = path.join(workingDirectory(), 'summary.md');
    const ended = await barksim([...CAMPAIGN, ...reporters], { env: { GITHUB_STEP_SUMMARY: summary } });
    expect(ended.status).toBe(1);
    expect(ended.stdout).toContain('ticks with bug skips planted: 6 of 6 seeds failed');
    const headline = '::error title=ticks%3A counts ticks.*::6 of 6 seeds failed: ';
    expect(ended.stdout.match(/^::error .*$/gm)).toEqual([
      expect.stringMatching(new RegExp(`^${headline}.*%0A#\\d+ .*%0AReproduce: .* run ticks --seed 0 --bug skips$`)),
    ]);
    expect(readProjectFile('summary.md')).toMatch(/^### barksim: ticks\n\n<pre>ticks with bug skips planted/);
    expect(readProjectFile('summary.md')).toMatch(/<pre>barksim replay \S+seed-0\S*\.json<\/pre>/);
    expect(JSON.parse(readProjectFile('result.json')).failures).toHaveLength(6);
    const { testsuite } = parseXml(readProjectFile('reports/barksim.xml'));
    expect(testsuite).toMatchObject({ name: 'ticks', tests: '2', failures: '1', errors: '0' });
    const [campaign, property] = testsuite.testcase;
    expect(campaign).not.toHaveProperty('failure');
    expect(property.failure['#text']).toMatch(
      /^Violated: counts ticks.*Reproduce: .* run ticks --seed 0 --bug skips$/s,
    );
  });

  it.each([
    ['a process', "throw new Error('no');", '', 'server.js,line=2'],
    ['a step', '', "workload: { read() { throw new Error('no'); } },", 'app.sim.mjs,line=4'],
    ['a final check', '', "finalCheck() { throw new Error('no'); },", 'app.sim.mjs,line=4'],
  ])("annotate the line where %s throws, from the repository's root", SLOW, async (_what, code, test, place) => {
    writeProject({
      'api/package.json': {},
      'api/server.js': `require('http').createServer().listen(80);\n${code}`,
      'api/app.sim.mjs': `import { defineScenario, nodeProcess } from 'barksim';
        export default defineScenario({
          name: 'app', nodes: { app: nodeProcess('server.js') }, recoversWithin: '5s',
          ${test}
        });`,
    });
    linkPackages(['barksim']);
    inShell('git init');
    const args = ['fuzz', 'app.sim.mjs', '--seeds', '1', '--no-shrink', '--reporter', 'github'];
    const { stdout } = await barksim(args, { directory: 'api' });
    expect(stdout).toContain(`,file=api/${place}::`);
  });

  it('report a seed that cannot run as a campaign error', async () => {
    const ended = await barksim(['fuzz', 'odd/broken', '--seeds', '5', '--reporter', 'junit']);
    expect(ended.status).toBe(3);
    const { testsuite } = parseXml(ended.stdout);
    expect(testsuite).toMatchObject({ tests: '1', failures: '0', errors: '1' });
    expect(testsuite.testcase[0].error['#text']).toContain('RangeError: a cluster of size 0');
  });

  it('escape special characters', () => {
    const message = 'a<b> & "c"\u0000\uD800\r\n100%';
    const { testsuite } = parseXml(junitReporter.reportError!('x"y', message));
    expect(testsuite.name).toBe('x"y');
    expect(testsuite.testcase[0].error['#text']).toBe('a<b> & "c"\uFFFD\uFFFD\n100%');
    expect(githubReporter.reportError!('a:b,c', message)).toBe(
      '::error title=a%3Ab%2Cc::a<b> & "c"\u0000\uD800%0D%0A100%25',
    );
  });

  it.each([
    [['--reporter', 'junti'], 'unknown reporter "junti"; did you mean junit?'],
    [['--reporter', 'github=file'], '--reporter github cannot be written to a file: omit =file'],
    [['--json', '--reporter', 'text'], '--reporter json cannot share standard output with another report'],
    [['--shard', '5/4'], 'invalid --shard "5/4": expected a shard number and a total, such as 1/4'],
    [['--shard', '2/2'], '--shard needs a directory for its results: add --out shards/2'],
    [['--shard', '7/7'], '--shard 7/7 has no seeds: expected at most one shard for each seed'],
  ])('%j is a usage error', async (options, message) => {
    const { status, stderr } = await barksim([...CAMPAIGN, ...options]);
    expect({ status, stderr }).toEqual({ status: 2, stderr: expect.stringContaining(message) });
  });
});
