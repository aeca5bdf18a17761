import Piscina from 'piscina';
import { serve } from '../../shared/serve.mjs';

const pool = new Piscina({ filename: `${import.meta.dirname}/work.js`, maxThreads: 1 });

serve(() => pool.run('FINE'));
