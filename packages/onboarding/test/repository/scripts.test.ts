import { expect, it } from 'vitest';
import { callsDocker, commandsIn, scriptsRunBy } from '../../src/repository/scripts.ts';
import { packageWith } from '../support/project-folder.ts';

it.each([
  ['a ${PORT:-80} $HOME; b *.js', ['a 80 $HOME', 'b *.js']],
  ['npx --yes tsx a.ts', ['tsx a.ts']],
  ['env-cmd -f .env node a.js', ['node a.js']],
  ['dotenvx run -- node a.js', ['node a.js']],
  ['node --env-file .env --env-file=.env.dev a.js', ['node a.js']],
  ['npm run api -- --quiet', ['tsc', 'node api.js --quiet']],
  ['concurrently npm:api "vite dev"', ['tsc', 'node api.js', 'vite dev']],
  ['npm run api -w other', ['npm run api -w other']],
  ['yarn tsx a.ts', ['tsx a.ts']],
  ['bun a.ts', ['bun a.ts']],
  ['sh start.sh', ['sh start.sh']],
  ['jest -c unit.json', ['jest -c unit.json']],
  ['nodemon -w src a.js', ['node a.js']],
  ['nodemon -x tsx a.ts', ['tsx a.ts']],
  ['nodemon --config watch.json', ['tsx main.ts']],
  ['npm run circle', []],
])('reads `%s` as %j', (line, commands) => {
  const scripts = { api: 'tsc && node api.js', circle: 'npm run circle' };
  const owner = packageWith({ scripts }, { 'watch.json': { exec: 'tsx main.ts' } });
  expect(commandsIn(owner, line).map(({ words }) => words.join(' '))).toEqual(commands);
});

it.each([
  ['npm run db', ['db']],
  ['run-s db*', ['db', 'db:drop']],
  ['yarn lint *.js', []],
  ['echo db', []],
])('`%s` calls the scripts %j', (all, names) => {
  expect(scriptsRunBy(packageWith({ scripts: { all, db: 'a', 'db:drop': 'b' } }), 'all')).toEqual(['all', ...names]);
});

it.each([
  ['sudo docker compose up -d && node a.js', true],
  ['npm run serve', true],
  ['run-s db:*', true],
  ['bash up.sh', true],
  ['npm run dev -w api', true],
  ['turbo run dev', true],
  ['npm run lint -w api', false],
  ['./plain.sh', false],
  ['NODE_ENV=docker node docker.js --mode docker', false],
])('`%s` calls Docker: %s', (start, expected) => {
  const scripts = { start, serve: 'node a.js', preserve: 'yarn db:up', 'db:up': 'docker-compose up' };
  const files = {
    'up.sh': 'set -e\ndocker run redis',
    'plain.sh': '# Needs no docker at all.\nnode a.js',
    'api/package.json': { scripts: { dev: 'docker compose up', lint: 'eslint' } },
  };
  expect(callsDocker(packageWith({ scripts }, files), 'start')).toBe(expected);
});
