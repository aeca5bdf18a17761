import './word.mjs';

throw new Error('thrown');
