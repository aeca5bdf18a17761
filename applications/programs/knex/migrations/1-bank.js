export async function up({ schema }) {
  await schema
    .createTable('account', (table) => {
      table.integer('id').primary();
      table.integer('balance').notNullable();
    })
    .createTable('transfer', (table) => {
      table.uuid('id').primary();
      for (const name of ['source', 'target', 'amount']) table.integer(name).notNullable();
    });
}

export async function down({ schema }) {
  await schema.dropTable('transfer').dropTable('account');
}
