// A client for database.mjs. Keys have the form `table/id`.
import { call } from './call.mjs';

/** Returns the value of a row, or null. */
export async function get(key) {
  return (await call('GET', `http://database/${key}`)).body;
}

export async function put(key, value) {
  await call('PUT', `http://database/${key}`, { body: { value } });
}

/** Writes a row if it has the expected value (null means absent). Returns the row's resulting value. */
export async function putIf(key, expected, value) {
  const { status, body } = await call('PUT', `http://database/${key}`, { body: { expected, value } });
  return status === 409 ? body : value;
}

/** Applies writes atomically and returns whether it did. Each has `table`, `id`, `value` and optionally `expected`. */
export async function transact(writes) {
  return (await call('POST', 'http://database/transactions', { body: writes })).status !== 409;
}
