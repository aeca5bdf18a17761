import cluster from 'node:cluster';
import { serve } from '../../shared/serve.mjs';

if (cluster.isPrimary) {
  cluster.fork();
  cluster.fork();
} else {
  serve(() => `fine from worker ${cluster.worker.id}`);
}
