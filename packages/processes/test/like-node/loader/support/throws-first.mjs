import './throws.mjs';
import './opens-gate.mjs?never';
