// `POST /carts/CART/PRODUCT` orders one item and adds a confirmation to the outbox in the same transaction.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { eq } from 'drizzle-orm';
import { orders, outbox, products, transaction } from './database.ts';

const ATTEMPTS = 3;

/** Places an order and returns the HTTP status to respond with. */
function placeOrder(cart: string, product: string): Promise<number> {
  return transaction(async (tx) => {
    const [item] = await tx.select().from(products).where(eq(products.name, product));
    if (item === undefined || item.stock === 0) return 409;
    await tx.insert(orders).values({ cart, product });
    await tx.insert(outbox).values({ cart });
    const stock = item.stock - 1;
    await tx.update(products).set({ stock }).where(eq(products.name, product));
    return 201;
  });
}

async function handle(method: string, url: string): Promise<number> {
  const [, cart, product] = /^POST \/carts\/(\w+)\/(\w+)$/.exec(`${method} ${url}`) ?? [];
  if (cart === undefined || product === undefined) return 404;
  for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
    try {
      return await placeOrder(cart, product);
    } catch (error) {
      console.error(`cart ${cart}, attempt ${attempt}: ${String(error)}`);
      await sleep(200 * attempt);
    }
  }
  return 503;
}

const server = createServer(async (request, response) => {
  response.writeHead(await handle(request.method!, request.url!)).end();
}).listen(80);

process.on('SIGTERM', () => server.close(() => process.exit()));
