import Stripe from 'stripe';
import { serve } from '../../shared/serve.mjs';

const stripe = new Stripe('unused');

serve(async () => {
  const { id } = await stripe.paymentIntents.create({ amount: 100, currency: 'eur' });
  return id;
});
