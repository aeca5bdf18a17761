/** For clients and test code that run as simulated processes. Outside of a simulation, these functions do nothing. */
export { always, attempt, expose, history, sometimes } from '@barksim/processes/inside';
