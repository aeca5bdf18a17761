// All static imports are loaded before the first one registers its hooks.
import './support/register.mjs';
import { word } from './support/word.mjs';

console.log(word, (await import('./support/word.mjs')).word);
