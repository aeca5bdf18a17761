/** The counter example, without the long run that checks whether its clients finish. That run has no fingerprint. */
import counter from '../../examples/counter/sim/counter.sim.ts';

export default { ...counter, disabledRules: ['process/finishes'] };
