import './waits.mjs';
import './word.mjs';

console.log('imports the waiting module');
