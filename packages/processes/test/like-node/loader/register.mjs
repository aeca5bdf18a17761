// node --import ./loader/support/register.mjs
import { sep } from 'node:path?wrapped';
import { show } from '../show.mjs';
import greeting from 'virtual:greeting';
import { word } from './support/word.mjs';
import settings from './support/settings.txt';

show(sep, greeting, word, settings);
for (const name of ['virtual:incomplete', 'virtual:no-url', 'absent'])
  await import(name).catch(({ code }) => show(code));
