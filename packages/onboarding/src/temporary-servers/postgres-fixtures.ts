/**
 * Turns the rows that tests write into SQL that runs after the migrations. Triggers write each row to the log of the
 * server, where it outlasts a rollback, a truncation and the end of its database. A row is in JSON.
 */
import fs from 'node:fs';
import readline from 'node:readline';
import { applyUpdates, type Fixtures, type RowWrite } from './fixtures.ts';

const MARK = 'barksim-write ';

/** The functions are in `pg_catalog`, because tests may drop any other schema. */
export const LOG_WRITES: string = `
create function pg_catalog.barksim_log_write() returns trigger language plpgsql set timezone = 'UTC' as $$ begin
  raise log '${MARK}%', json_build_object(
    'session', pg_backend_pid(),
    -- The newest id is that of the innermost savepoint, which may be rolled back alone.
    'transaction', (select max(transactionid::text::bigint) from pg_locks where pid = pg_backend_pid()),
    'atMillis', extract(epoch from clock_timestamp()) * 1000,
    'table', format('%I.%I', tg_table_schema, tg_table_name),
    'before', to_jsonb(old)::text,
    'after', to_jsonb(new)::text);
  return null;
end $$;

create function pg_catalog.barksim_watch(target regclass) returns void language plpgsql as $$ begin
  if exists (select from pg_class where oid = target and relkind = 'r' and relpersistence <> 't') then
    -- Triggers fire in the order of their names. This one must see a row before another one updates it.
    execute format('create or replace trigger "!barksim" after insert or update or delete on %s
      for each row execute function barksim_log_write()', target);
    execute format('alter table %s enable always trigger "!barksim"', target);
  end if;
end $$;

create function pg_catalog.barksim_watch_created() returns event_trigger language plpgsql as $$ begin
  perform barksim_watch(objid) from pg_event_trigger_ddl_commands() where object_type = 'table' and not in_extension;
end $$;

create event trigger barksim on ddl_command_end when tag in ('CREATE TABLE', 'CREATE TABLE AS')
  execute function barksim_watch_created();
select barksim_watch(relid) from pg_stat_user_tables;`;

/** The rows already have the effects of the schema's triggers, and may refer to each other in any order. */
const WITHOUT_TRIGGERS = 'set session_replication_role = replica;';

/** Inserts each row of the table `fixture`, and notes its statement and its place, or else its omission. */
const INSERT_ROWS = `
do $$ declare item record; names text; command text; inserted tid; begin
  update fixture set omission = 'no-table' where to_regclass("table") is null;
  for item in select * from fixture where omission is null order by id loop
    select string_agg(quote_ident(attname), ', ' order by attnum) into names from pg_attribute
      where attrelid = item."table"::regclass and attgenerated = '' and item.after::jsonb ? attname;
    command := format(
      E'insert into %1$s (%2$s) overriding system value\\n  select %2$s from jsonb_populate_record(null::%1$s,\\n  %3$s)',
      item."table", names, '''' || replace(item.after, '''', '''''') || '''');
    begin
      execute command || ' returning ctid' into inserted;
      update fixture set statement = command || ';', place = inserted where id = item.id;
    exception
      when unique_violation or exclusion_violation then update fixture set omission = 'conflict' where id = item.id;
      when others then update fixture set omission = 'invalid' where id = item.id;
    end;
  end loop;
end $$;`;

/** Deletes the rows whose foreign keys lead nowhere, until none is left. */
const DELETE_DANGLING_ROWS = `
do $$ declare link record; deleted int; is_done boolean := false; begin
  while not is_done loop
    is_done := true;
    for link in
      select conrelid::regclass as child, confrelid::regclass as parent,
        string_agg(format('child.%I', own.attname), ', ') as own_columns,
        string_agg(format('parent.%I = child.%I', other.attname, own.attname), ' and ') as condition
      from pg_constraint cross join unnest(conkey, confkey) as pair (own_number, other_number)
        join pg_attribute own on (own.attrelid, own.attnum) = (conrelid, own_number)
        join pg_attribute other on (other.attrelid, other.attnum) = (confrelid, other_number)
      where contype = 'f' and conparentid = 0 group by pg_constraint.oid, conrelid, confrelid
    loop
      execute format('with gone as (
          delete from %s child where row(%s) is not null and not exists (select from %s parent where %s)
          returning tableoid as owner, ctid as place)
        update fixture set omission = ''dangling'' from gone
        where to_regclass("table") = gone.owner and fixture.place = gone.place',
        link.child, link.own_columns, link.parent, link.condition);
      get diagnostics deleted = row_count;
      is_done := is_done and deleted = 0;
    end loop;
  end loop;
end $$;`;

/** Selects the statements that move the sequences past the ids of the rows. */
const ADVANCE_SEQUENCES = `
select format('select setval(%L, greatest(max(%I), (select last_value from %1$s))) from %3$s;', name, attname, "table")
from (select distinct "table" from fixture where omission is null) filled
  join pg_attribute on attrelid = to_regclass("table") and not attisdropped
    and atttypid = any ('{int2, int4, int8}'::regtype[])
  left join pg_attrdef on (adrelid, adnum) = (attrelid, attnum)
  cross join coalesce(
    pg_get_serial_sequence("table", attname),
    substring(pg_get_expr(adbin, adrelid) from '^nextval\\(''(.*)''::regclass\\)$')) as name
where name is not null order by 1`;

function quoteText(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}

/** `pids` has the process of each client by the number of its session. */
export async function readWrites(logFile: string, pids: ReadonlyMap<number, number>): Promise<RowWrite[]> {
  const start = `LOG:  ${MARK}`;
  const writes: RowWrite[] = [];
  for await (const line of readline.createInterface(fs.createReadStream(logFile, 'latin1'))) {
    if (!line.startsWith(start)) continue;
    const { session, ...write } = JSON.parse(Buffer.from(line.slice(start.length), 'latin1').toString());
    if (pids.has(session)) writes.push({ ...write, pid: pids.get(session) });
  }
  return writes;
}

/** Returns SQL whose result is a JSON list with the times of the committed changes. */
export function selectChangeMillis(writes: readonly RowWrite[]): string {
  const changes = writes.filter(({ before, after }) => before !== after);
  return `select to_json(array(select item->'atMillis' from json_array_elements(${quoteText(JSON.stringify(changes))}) item
    where pg_xact_status((item->>'transaction')::xid8) = 'committed'))`;
}

/** `run` executes SQL in a migrated database, and returns its last value. The result has only the rows that this database accepts. */
export function exportFixtures(writes: readonly RowWrite[], run: (sql: string) => string): Fixtures {
  const { rows, omitted: otherUpdates } = applyUpdates(writes);
  const { inserts, sequences, omitted } = JSON.parse(
    run(`
      ${WITHOUT_TRIGGERS}
      create temporary table fixture (id serial primary key, "table" text, after text, statement text, place tid, omission text);
      insert into fixture ("table", after)
        select * from json_to_recordset(${quoteText(JSON.stringify(rows))}) as given ("table" text, after text);
      ${INSERT_ROWS}
      ${DELETE_DANGLING_ROWS}
      select json_build_object(
        'inserts', array(select statement from fixture where omission is null order by id),
        'sequences', array(${ADVANCE_SEQUENCES}),
        'omitted', array(select json_build_object('table', "table", 'omission', omission) from fixture where omission is not null));`),
  ) as { inserts: string[]; sequences: string[]; omitted: Fixtures['omitted'] };
  return {
    option: 'sql',
    text: inserts.length === 0 ? '' : [WITHOUT_TRIGGERS, ...inserts, ...sequences, ''].join('\n'),
    rowCount: inserts.length,
    omitted: [...omitted, ...otherUpdates],
  };
}
