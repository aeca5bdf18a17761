/** The program of a simulated load balancer. */
import { readSettings } from '../process/settings.ts';
import { startLoadBalancer } from './server.ts';

startLoadBalancer(readSettings());
