/** `node print-section.js NAME`: measures one section of docs/internals/performance.md, and prints its table. */
import { markdown } from '../script.ts';
import { SECTIONS } from './figures.ts';

const [head, ...rows] = await SECTIONS[process.argv[2]!]!(1);
console.log(markdown(head!, rows).join('\n'));
