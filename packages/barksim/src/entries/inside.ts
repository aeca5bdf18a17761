/** Functions for clients and test code that run as simulated processes. Outside a simulation, they record nothing. */
export { always, attempt, expose, history, sometimes } from '@barksim/processes/inside';
