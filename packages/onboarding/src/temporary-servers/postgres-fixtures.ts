/**
 * Turns the rows that tests write into SQL that runs after the migrations. Triggers write each row to the server log
 * as JSON, where it survives rollbacks, truncation and dropped databases.
 */
import fs from 'node:fs';
import readline from 'node:readline';
import { applyUpdates, type Fixtures, type RowWrite } from './fixtures.ts';

const MARK = 'barksim-write ';

/** Installs the logging triggers. Their functions live in `pg_catalog` because tests may drop any other schema. */
export const LOG_WRITES: string = `
create function pg_catalog.barksim_log_write() returns trigger language plpgsql set timezone = 'UTC' as $$ begin
  raise log '${MARK}%', json_build_object(
    'session', pg_backend_pid(),
    -- The highest id belongs to the innermost savepoint, which can be rolled back on its own.
    'transaction', (select max(transactionid::text::bigint) from pg_locks where pid = pg_backend_pid()),
    'atMillis', extract(epoch from clock_timestamp()) * 1000,
    'table', format('%I.%I', tg_table_schema, tg_table_name),
    'before', to_jsonb(old)::text,
    'after', to_jsonb(new)::text);
  return null;
end $$;

create function pg_catalog.barksim_watch(target regclass) returns void language plpgsql as $$ begin
  if exists (select from pg_class where oid = target and relkind = 'r' and relpersistence <> 't') then
    -- Triggers fire in name order, and this one must see the row before any other trigger updates it.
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

/** Disables triggers and foreign key checks. The rows already include trigger effects and may be in any order. */
const WITHOUT_TRIGGERS = 'set session_replication_role = replica;';

/** Inserts each row listed in `fixture`, recording either its statement and ctid or the reason it was omitted. */
const INSERT_ROWS = `
do $$ declare item record; names text; command text; inserted tid; begin
  update fixture set omission = 'no-table' where to_regclass("table") is null;
  for item in select * from fixture where omission is null order by id loop
    select string_agg(quote_ident(attname), ', ' order by attnum) into names from pg_attribute
      where attrelid = item."table"::regclass and attgenerated = '' and item.after::jsonb ? attname;
    command := format(
      E'insert into %1$s (%2$s) overriding system value\\n' ||
        E'  select %2$s from jsonb_populate_record(null::%1$s,\\n  %3$s)',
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

/** Repeatedly deletes rows with dangling foreign keys until none remain. */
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

/** Generates statements that advance each sequence past the inserted ids. */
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

/** Reads the clients' writes from the server log. `pids` maps session ids to client process ids. */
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

/** Returns a query that selects the times of all committed changes as a JSON array. */
export function selectChangeMillis(writes: readonly RowWrite[]): string {
  const changes = writes.filter(({ before, after }) => before !== after);
  return `select to_json(array(select item->'atMillis'
    from json_array_elements(${quoteText(JSON.stringify(changes))}) item
    where pg_xact_status((item->>'transaction')::xid8) = 'committed'))`;
}

/** Exports the written rows as SQL, omitting any that a freshly migrated database rejects. */
export function exportFixtures(writes: readonly RowWrite[], run: (sql: string) => string): Fixtures {
  const { rows, omitted: otherUpdates } = applyUpdates(writes);
  const { inserts, sequences, omitted } = JSON.parse(
    run(`
      ${WITHOUT_TRIGGERS}
      create temporary table fixture
        (id serial primary key, "table" text, after text, statement text, place tid, omission text);
      insert into fixture ("table", after)
        select * from json_to_recordset(${quoteText(JSON.stringify(rows))}) as given ("table" text, after text);
      ${INSERT_ROWS}
      ${DELETE_DANGLING_ROWS}
      select json_build_object(
        'inserts', array(select statement from fixture where omission is null order by id),
        'sequences', array(${ADVANCE_SEQUENCES}),
        'omitted', array(
          select json_build_object('table', "table", 'omission', omission) from fixture where omission is not null));`),
  ) as { inserts: string[]; sequences: string[]; omitted: Fixtures['omitted'] };
  return {
    option: 'sql',
    text: inserts.length === 0 ? '' : [WITHOUT_TRIGGERS, ...inserts, ...sequences, ''].join('\n'),
    rowCount: inserts.length,
    omitted: [...omitted, ...otherUpdates],
  };
}
