/** For clients and test code that run as simulated processes. Outside of a simulation, these functions do nothing. */
export { always, attempt, expose, history, sometimes, type Inside } from '@barksim/processes/inside';
