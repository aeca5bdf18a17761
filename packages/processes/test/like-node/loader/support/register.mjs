import { register } from 'node:module';

register('./hooks.mjs', import.meta.url, { data: { greeting: 'hello' } });
register(
  `data:text/javascript,export const resolve = (name, context, next) => next(name.replace('word.mjs', 'word.mjs%3Flater'))`,
);
