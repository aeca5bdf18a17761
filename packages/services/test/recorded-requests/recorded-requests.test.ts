/** Tests recordings used as workloads. */
import fs from 'node:fs';
import { describe, expect, it, vi } from 'vitest';
import { findRunGaps, shrinkFailure } from '@barksim/fuzzer';
import { recordInputs } from '@barksim/processes';
import { recordedRequests } from '@barksim/services';
import { addCounts, callFromEventLoop, failureOf, NO_FAULTS, runSeed, type Scenario } from '@barksim/sim-core';
import { searchSeeds, sized, SLOW, temporaryFolder } from '../../../../testing/test-kit.ts';
import { entry, har } from '../support/har.ts';

const as = (token: string) => ({ headers: { Authorization: `Bearer ${token}` } });
const ann = { body: { email: 'ann@example.com' } };
const seeded = { body: { email: 'seeded@example.com' } };

/** Each visit was recorded against an empty database. */
const visit = (number: number): object[] => [
  {
    ...entry('POST /signup', ann),
    _mails: [{ to: [ann.body.email], text: `Open http://localhost:4000/verify?code=code-${number}.` }],
  },
  entry('POST /signup', ann, { status: 409 }),
  entry(`GET /verify?code=code-${number}`),
  entry('POST /login', ann, { body: { token: `token-${number}` } }),
  entry('POST /cart', as(`token-${number}`)),
  entry('POST /orders', as(`token-${number}`), { body: { id: 1 } }),
  entry('DELETE /orders/1', as(`token-${number}`)),
  entry('POST /logout', as(`token-${number}`)),
];

const folder = temporaryFolder('recordings');
const recordings = {
  visits: Array.from({ length: sized(2, 63) }, (_, number) => visit(number)).flat(),
  masked: [entry('POST /signup', ann), entry('POST /cart', as('masked-credential-0001'))],
  seeded: [entry('POST /login', seeded), entry('POST /login', ann), entry('POST /signup', seeded)],
  prefixed: [entry('POST /now')],
  redirected: [entry('POST /form', {}, { status: 302 })],
  refused: [entry('POST /signup', ann), entry('POST /cart', {}, { status: 401 })],
  exclusive: [entry('POST /export')],
  reads: [entry('GET /mails')],
  flawed: [
    ...visit(1).slice(0, 4),
    entry('POST /cart', as('token-1'), { body: { coupon: 'coupon-1' } }),
    entry('POST /coupons/coupon-1', as('token-1'), { body: { gift: 'gift-1' } }),
    entry('GET /gifts/gift-1', as('token-1')),
    entry('POST /orders', as('token-1'), { status: 500 }),
    entry('POST /install'),
  ],
};
for (const [name, entries] of Object.entries(recordings)) fs.writeFileSync(`${folder}/${name}.har`, har(entries));
vi.stubEnv('RECORDINGS', folder);
const scenarios = await import('../fixtures/recorded-requests/shop.sim.ts');
vi.unstubAllEnvs();

const run = (scenario: Scenario, seed: number) => callFromEventLoop(() => runSeed(scenario, String(seed)));

const firstRun = (scenario: Scenario) =>
  callFromEventLoop(() => {
    const [report, inputs] = recordInputs(() => runSeed(scenario, NO_FAULTS));
    const gaps = findRunGaps(scenario, report, (options) => runSeed(scenario, NO_FAULTS, options));
    return {
      ...report,
      inputs,
      gaps: gaps.map(({ text }) => text),
      warnings: (report.remarks ?? []).map(({ seen }) => seen),
    };
  });

describe('a recording', () => {
  it('replays in order, counts as a cache input, and lists the routes that it misses', async () => {
    const { verdict, gaps, warnings, tested, inputs } = await firstRun(scenarios.healthy);
    expect([verdict, gaps, warnings]).toEqual(['pass', [], []]);
    const refused = Object.entries(tested.steps!).filter(([, { outcomes }]) => outcomes!['refused']);
    // Each visit has one recorded conflict.
    expect(refused).toMatchObject([['POST /signup', { outcomes: { refused: sized(2, 63) } }]]);
    expect(inputs).toContainEqual(['bytes', expect.stringMatching(/visits\.har$/)]);
    expect(tested.unexercised).toEqual({ 'PATCH /orders/{id}': 1 });
  });

  it('makes authenticated writes in runs with faults, even though it logs out', SLOW, async () => {
    let outcomes = { ok: 0, refused: 0 };
    for (let seed = 0; seed < sized(3, 40); seed += 1) {
      const { verdict, tested } = await run(scenarios.healthy, seed);
      expect(verdict).toBe('pass');
      outcomes = addCounts(outcomes, { ok: 0, refused: 0, ...tested.steps!['DELETE /orders/*']?.outcomes });
    }
    expect(outcomes.ok).toBeGreaterThan(3 * outcomes.refused);
  });

  it('is not tested if a route never succeeds, and says why', SLOW, async () => {
    expect((await firstRun(scenarios.flawed)).gaps).toEqual([
      'The recorded route POST /coupons/* never succeeds. Request 6 gets status 404 instead of 200 ' +
        '("no such route"). It needs body.coupon, which is missing from the response to request 5.',
      'The recorded route GET /gifts/* never succeeds. Request 7 gets status 404 instead of 200 ' +
        '("no such route"). It needs request 6, which failed to replay.',
      'The recorded route POST /orders never succeeds. ' +
        'Request 8 is not sent, because it got status 500 in the recording.',
    ]);
  });

  it('passes once those routes are waived, and warns about a write that only works once', SLOW, async () => {
    const { verdict, gaps, warnings } = await firstRun(scenarios.waived);
    expect([verdict, gaps]).toEqual(['pass', []]);
    expect(warnings).toEqual(['Request 9 replayed once, but gets status 500 when it is sent again.']);
    for (let seed = 0; seed < sized(1, 16); seed += 1) expect((await run(scenarios.waived, seed)).verdict).toBe('pass');
  });

  it(
    'signs up even if the account is already seeded, and only warns about a login whose row is missing',
    SLOW,
    async () => {
      const { gaps, warnings } = await firstRun(scenarios.seeded);
      expect([gaps, warnings]).toEqual([[], [expect.stringMatching(/^Request 2 gets status 401/)]]);
    },
  );

  it('warns if one of two concurrent writes gets a server error', SLOW, async () => {
    const { plan } = await run(scenarios.exclusive, 0);
    const steps = plan.workload!.steps.map((step) => ({ ...step, client: 1 }));
    const calm = { ...plan, faults: [], workload: { ...plan.workload!, steps } };
    const { remarks = [] } = await callFromEventLoop(() => runSeed(scenarios.exclusive, '0', { plan: calm }));
    expect(remarks.map(({ seen }) => seen)).toContain(
      'Request 1 replayed once, but gets status 500 when it is sent twice at once.',
    );
  });

  it('prepends the path in `baseUrl` to its own paths', SLOW, async () => {
    const { tested } = await firstRun(scenarios.prefixed);
    expect(tested.steps!['POST /now']!.responses).toMatchObject({ 'POST shop/install/now': { 200: 1 } });
  });

  it('sends a write twice concurrently, and shrinks the race to one step', SLOW, async () => {
    const report = await searchSeeds(
      (seed) => run(scenarios.racy, Number(seed)),
      ({ verdict }) => verdict === 'violation',
    );
    expect(report.violations[0]!.seen).toContain('sold twice');
    const shrunk = await shrinkFailure(scenarios.racy, failureOf(scenarios.racy, report)!, { maxEvents: 20_000 });
    expect(shrunk!.plan.workload!.steps.map(({ name }) => name)).toEqual(['POST /orders']);
  });

  it('rejects a host that is not in the scenario', () => {
    expect(() => scenarios.defineWithHost('shp')).toThrow("unknown host 'shp' in `baseUrl`; did you mean shop?");
  });

  it('rejects unreadable files and invalid options', () => {
    const file = `${folder}/visits.har`;
    const baseUrl = 'http://shop';
    expect(() => recordedRequests('.', { baseUrl })).toThrow('cannot read the recording .');
    expect(() => recordedRequests(file, { baseUrl: 'shop:80' })).toThrow(
      '`baseUrl` in recordedRequests() is "shop:80"; expected an address without a query',
    );
    expect(() => recordedRequests(file, { baseUrl, openApi: 'package.json' })).toThrow('cannot read the OpenAPI');
  });
});

describe("a recording's obligations", () => {
  it.for([
    ['masked', /^The recorded route POST \/cart never succeeds\. Request 2 gets status 401.*was masked/],
    ['refused', /^The recorded route POST \/cart never succeeds\. Request 2 is refused, as in the recording/],
    ['redirected', /^The recorded route POST \/form never succeeds\. Request 1 gets a redirect.* changes no data/],
    ['reading', /^The recording contains only reads/],
  ] as const)('are not met if it is %s', SLOW, async ([name, text]) => {
    expect((await firstRun(scenarios[name])).gaps[0]).toMatch(text);
  });

  it('are met by a form that redirects after saving', SLOW, async () => {
    expect((await firstRun(scenarios.stored)).gaps).toEqual([]);
  });

  it('can be waived for a workload that only reads', SLOW, async () => {
    expect((await firstRun(scenarios.readOnly)).gaps).toEqual([]);
  });
});
