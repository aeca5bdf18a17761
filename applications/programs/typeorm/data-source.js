import { DataSource, EntitySchema, Table } from 'typeorm';
import { PG_OPTIONS } from '../../shared/pg-options.mjs';

const integer = { type: 'integer' };

export const Account = new EntitySchema({
  name: 'account',
  columns: { id: { ...integer, primary: true }, balance: integer },
});

export const Transfer = new EntitySchema({
  name: 'transfer',
  columns: { id: { type: 'uuid', primary: true }, source: integer, target: integer, amount: integer },
});

class Bank1700000000000 {
  async up(runner) {
    for (const { options } of [Account, Transfer]) {
      const columns = Object.entries(options.columns).map(([name, { type }]) => ({
        name,
        type,
        isPrimary: name === 'id',
      }));
      await runner.createTable(new Table({ name: options.name, columns }));
    }
  }
}

export default new DataSource({
  type: 'postgres',
  extra: PG_OPTIONS,
  entities: [Account, Transfer],
  migrations: [Bank1700000000000],
});
