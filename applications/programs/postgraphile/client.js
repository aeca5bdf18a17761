import { moveMoney } from '../../shared/bank.mjs';
import { keepAsking } from '../../shared/keep-asking.mjs';

async function ask(query, variables, signal) {
  const response = await fetch(`http://app:${process.env.PORT}/graphql`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ query, variables }),
    signal,
  });
  const { data, errors } = await response.json();
  if (errors !== undefined) throw new Error(errors[0].message);
  return data;
}

await keepAsking((signal) =>
  moveMoney({
    transfer: (input) =>
      ask('mutation ($input: MoveMoneyInput!) { moveMoney(input: $input) { __typename } }', { input }, signal),
    async countTransfers(ids) {
      const fields = ids.map((id, at) => `transfer${at}: transferByRowId(rowId: "${id}") { amount }`);
      return Object.values(await ask(`{ ${fields.join(' ')} }`, {}, signal)).filter(Boolean).length;
    },
  }),
);
