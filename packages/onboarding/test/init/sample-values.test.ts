import { createPublicKey } from 'node:crypto';
import { expect, it } from 'vitest';
import { isEssential, sampleValue, withoutPlaceholders } from '../../src/init/sample-values.ts';
import { MONGO, MYSQL, POSTGRES } from '../../src/init/server-kinds.ts';

it.each([
  ['LOG_LEVEL', 'info'],
  ['TOKEN_EXPIRY_DAYS', '30'],
  ['TOKEN_EXPIRES_IN', '3600000'],
  ['CORS_ORIGIN', 'http://localhost:3000'],
  ['REDIS_URL', 'redis://cache:6379'],
  ['REDIS_DB', '0'],
  ['SMTP_HOST', 'localhost'],
  ['DB_SSL', 'false'],
  ['TITLE', 'barksim'],
  ['DATABASE_URL', 'postgres://a%40b:postgres@localhost:5432/postgres'],
])('makes up %s=%s to match the other variables', (name, value) => {
  expect(sampleValue(name, { REDIS_HOST: 'cache', DB_USER: 'a@b' })).toBe(value);
});

it.each([
  ['DB_PORT', '5432', '3306'],
  ['DB_USER', 'postgres', 'root'],
  ['DB_PASSWORD', 'postgres', 'mysql'],
  ['DB_NAME', 'postgres', 'test'],
  ['DB_CLIENT', 'pg', 'mysql2'],
  ['DB_SCHEMA', 'public', 'test'],
  ['DB_DIALECT', 'postgres', 'mysql'],
])('sets %s to %s for PostgreSQL, and to %s for MySQL', (name, ...values) => {
  expect([POSTGRES, MYSQL].map((kind) => sampleValue(name, {}, kind))).toEqual(values);
});

it('does not make up a login for MongoDB', () => {
  expect(sampleValue('DB_URI', {}, MONGO)).toBe('mongodb://localhost:27017/test');
});

it('makes up both halves of one key pair', () => {
  const privateKey = atob(sampleValue('JWT_PRIVATE_KEY_BASE64', {}));
  expect(createPublicKey(privateKey).export({ type: 'spki', format: 'pem' })).toBe(sampleValue('JWT_PUBLIC_KEY', {}));
});

it.each(['SECRET', 'PRIVATE_KEY'])('makes up a different %s for each variable', (end) => {
  expect(sampleValue(`ACCESS_${end}`, {})).not.toBe(sampleValue(`REFRESH_${end}`, {}));
});

it.each([
  ['SESSION_SECRET', true],
  ['SESSION_SECRET_FILE', false],
  ['OAUTH_SECRET', false],
  ['DB_HOST', true],
  ['DB_REPLICA_HOST', false],
  ['DB_POOL', false],
  ['REDIS_HOST', false],
])('treats %s as essential: %s', (name, expected) => {
  expect(isEssential(name, POSTGRES)).toBe(expected);
});

it.each([
  ['TITLE', 'change-me', 'barksim'],
  ['TITLE', 'url', 'url'],
  ['BANK_URL', 'url', ''],
  ['PORT', 'number', '3000'],
  ['PORT', '80', '80'],
  ['STORE', 'redis://10.0.0.5:6379', 'redis://localhost:6379'],
  ['STORE', 'postgres://db/a?sslmode=verify-full', 'postgres://db/a?sslmode=require'],
  ['STORE', 'mongodb://db/a?tls=true', 'mongodb://db/a?tls=false'],
  ['BANK', 'https://bank/?tls=true', 'https://bank/?tls=true'],
])('reads %s=%s as "%s"', (name, given, value) => {
  expect(withoutPlaceholders({ [name]: given })).toEqual({ [name]: value });
});
