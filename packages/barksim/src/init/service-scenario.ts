/** The scenario that `barksim init` writes for a service. */
import { inspect } from 'node:util';
import { connectionOptions } from './find-servers.ts';
import type { Service } from './try-service.ts';

const MAX_STEPS = 12;

/** Returns the routes that have worked, or that have crashed the service. */
export function workingRoutes({ statuses }: Service): string[] {
  return [...statuses].flatMap(([route, status]) => (status < 400 ? [route] : [])).slice(0, MAX_STEPS);
}

export function serviceScenario(service: Service, isTypeScript: boolean): string {
  const { port, postgres, redis, statuses, unmetRules } = service;
  const servers = [
    ...(postgres === undefined ? [] : ['postgresServer']),
    ...(redis === undefined ? [] : ['redisServer']),
  ];
  const working = workingRoutes(service);
  const routes = working.length > 0 ? working : ['GET /'];
  const failing = [...statuses].filter(([, status]) => status >= 400).slice(0, MAX_STEPS);
  const last = routes.find((route) => /^GET [^:]*$/.test(route)) ?? routes[0]!;
  const parameters = isTypeScript ? 'method: string, path: string, data?: object' : 'method, path, data';
  return [
    "import assert from 'node:assert/strict';",
    "import { defineScenario, nodeProcess } from 'barksim';",
    ...(servers.length === 0 ? [] : [`import { ${servers.join(', ')} } from 'barksim/servers';`]),
    '',
    '// The functions of this file run inside the simulation. They can share variables, and import your own clients.',
    `async function request(${parameters}) {`,
    "  const options = { method, headers: { 'content-type': 'application/json' }, body: JSON.stringify(data) };",
    `  const response = await fetch(\`http://service:${port}\${path}\`, options);`,
    '  return { status: response.status, text: await response.text() };',
    '}',
    '',
    'export default defineScenario({',
    "  name: 'service',",
    ...nodesLines(service),
    ...(unmetRules.length === 0
      ? []
      : [
          '  // The service calls servers that are not in `nodes` yet.',
          `  rules: { disable: ${literal(unmetRules)} },`,
        ]),
    '',
    '  // Several clients run these steps, while the service crashes and its network fails. A step fails the test if it',
    '  // throws, except for a network error of fetch. Expect status 5xx while faults happen, and assert on the other responses.',
    '  workload: {',
    ...routes.map((route) => `    ${literal(route)}: ${stepText(route)},`),
    ...failing.map(([route, status]) => `    // Has status ${status} without the right data: ${route}`),
    '  },',
    '',
    '  // Runs when the faults are over. Assert here what your service promises, such as that it keeps what it has accepted.',
    '  async finalCheck() {',
    `    const { status } = await ${callText(last, '1', "{ id: 'last' }")};`,
    '    assert.ok(status < 500, `the service still answers with status ${status}`);',
    '  },',
    '});\n',
  ].join('\n');
}

function nodesLines(service: Service): string[] {
  const { file, args, nodeOptions, postgres, redis } = service;
  const { env, waitFor } = connectionOptions(service);
  const given = Object.entries({ env, args, nodeOptions, waitFor }).filter(
    ([, value]) => Object.keys(value).length > 0,
  );
  const options = [
    ...given.map(([name, value]) => `${name}: ${literal(value)}`),
    ...(redis === 'model' ? ['sidecars: [redisServer()]'] : []),
  ];
  if (waitFor.length === 0)
    return [
      `  nodes: { service: nodeProcess(${literal(file)}${options.length === 0 ? '' : `, { ${options.join(', ')} }`}) },`,
    ];
  const schema = Object.keys(postgres ?? {}).length === 0 ? '' : literal(postgres);
  return [
    '  nodes: {',
    ...(postgres === undefined ? [] : [`    db: postgresServer(${schema}),`]),
    ...(redis === 'real' ? ['    redis: redisServer({ real: true }),'] : []),
    `    service: nodeProcess(${literal(file)}, {`,
    ...options.map((option) => `      ${option},`),
    '    }),',
    '  },',
  ];
}

function stepText(route: string): string {
  const names = [...(route.startsWith('GET') ? [] : ['id']), ...(route.includes(':') ? ['random'] : [])];
  const parameter = names.length === 0 ? '' : `{ ${names.join(', ')} }`;
  return `(${parameter}) => ${callText(route, '${random.int(1, 3)}', '{ id }')}`;
}

/** `key` takes the place of each parameter in the path. */
function callText(route: string, key: string, data: string): string {
  const [method, pattern] = route.split(' ') as [string, string];
  const path = pattern.replaceAll(/:\w+/g, () => key);
  return `request('${method}', ${path.includes('$') ? `\`${path}\`` : `'${path}'`}${method === 'GET' ? '' : `, ${data}`})`;
}

function literal(value: unknown): string {
  return inspect(value, { breakLength: Infinity, compact: true }).replaceAll(/\[ (.*?) \]/g, '[$1]');
}
