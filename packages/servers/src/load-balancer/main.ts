/** The simulated load balancer's entry point. */
import { readSettings } from '../process/settings.ts';
import { startLoadBalancer } from './server.ts';

startLoadBalancer(readSettings());
