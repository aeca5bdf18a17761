/** The program of a simulated load balancer. */
import { readSettings } from '../settings.ts';
import { startLoadBalancer } from './server.ts';

startLoadBalancer(readSettings());
