/** The placeholders that `barksim record` writes in place of credentials, and how to restore them on replay. */
import { createHmac } from 'node:crypto';
import { parseJson, type HttpRequest } from './exchange.ts';
import { mapSlots } from './slots.ts';

/** Returns the value of an environment variable in the run, if it's set. */
export type FindVariable = (name: string) => string | undefined;

/** Matches a placeholder. The first group captures its environment variable, if any. */
export const STAND_IN = /masked-(?:credential-\d+|(\w+)-(?:value|signature))/;
const VALUE = /masked-(\w+)-value/g;
const SIGNED_TOKEN = /(eyJ[\w-]+)\.([\w-]+)\.masked-(\w+)-signature/g;
const STRING_OR_STAND_IN = /"[^"\\]*(?:\\.[^"\\]*)*"|[\w.+-]+/g;
const QUOTED = /"json:([\w.+-]+)"/g;

/** Returns a placeholder for a credential that can't be restored on replay. */
export function numberedStandIn(number: number): string {
  return `masked-credential-${String(number).padStart(4, '0')}`;
}

/** Returns an all-digit placeholder for a numeric secret in a database row, whose column may only accept numbers. */
export function numericStandIn(number: number): string {
  return String(99_990_000 + number);
}

export function standInForValue(variable: string): string {
  return `masked-${variable}-value`;
}

/** Returns a placeholder for the signature of a JSON Web Token that was signed with the variable's value. */
export function standInForSignature(variable: string): string {
  return `masked-${variable}-signature`;
}

/** Keeps masked JSON valid by quoting placeholders for numbers and objects, as in `"json:masked-PIN-value"`. */
export function quoteStandIns(original: string, masked: string): string {
  if (masked === original || parseJson(original) === undefined) return masked;
  return masked.replaceAll(STRING_OR_STAND_IN, (token) =>
    !token.startsWith('"') && STAND_IN.test(token) ? `"json:${token}"` : token,
  );
}

/** Returns the HMAC of a JSON Web Token. `header` and `payload` are in base64. */
export function signatureOf(header: string, payload: string, key: string): string {
  const bits = /"HS(384|512)"/.exec(Buffer.from(header, 'base64url').toString())?.[1] ?? '256';
  return createHmac(`sha${bits}`, key).update(`${header}.${payload}`).digest('base64url');
}

/** Replaces placeholders with the values of the run's environment variables, where they are set. */
export function restoreText(text: string, find: FindVariable): string {
  if (!text.includes('masked-')) return text;
  return text
    .replaceAll(VALUE, (standIn, name: string) => find(name) ?? standIn)
    .replaceAll(SIGNED_TOKEN, (token, header: string, payload: string, name: string) => {
      const key = find(name);
      return key === undefined ? token : `${header}.${payload}.${signatureOf(header, payload, key)}`;
    });
}

/** Replaces a request's credential placeholders with real values, URL-encoded or JSON-escaped where needed. */
export function restoreRequest(request: HttpRequest, find: FindVariable): HttpRequest {
  const restore = (text: string): string => restoreText(text, find);
  const unquoted = request.body.replaceAll(QUOTED, (token, standIn: string) => {
    if (!STAND_IN.test(standIn)) return token;
    const value = restore(standIn);
    return (parseJson(`[${value}]`) as unknown[] | undefined)?.length === 1 ? value : JSON.stringify(value);
  });
  const { target, headers, body } = mapSlots({ ...request, body: unquoted }, ({ value }) => restore(value));
  return {
    ...request,
    target: restore(target),
    headers: Object.fromEntries(Object.entries(headers).map(([name, text]) => [name, restore(text)])),
    body: restore(body),
  };
}
