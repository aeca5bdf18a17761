/** Shows any protocol's state at the selected event, with one row per node and one column per field or entry. */
import type { JSX } from 'preact';
import type { FieldTable } from '@barksim/debugger';
import type { PageState } from '../state.ts';
import { arrangeEntries, contentAt, type FieldContent, type Key } from './fields.ts';
import { colorAt } from './logs.ts';
import { classesOf, nameColumn, NodeTable } from './node-table.tsx';

interface Column {
  readonly head: JSX.Element;
  /** One cell per node. */
  readonly cells: readonly JSX.Element[];
}

export function FieldGrid({ state }: { state: PageState }): JSX.Element | null {
  const { fields: tables = [], index = 0 } = state.details.value ?? {};
  if (tables.length === 0) return null;
  return (
    <section class="node-fields" aria-label="Fields">
      <div class="scroller" tabIndex={0}>
        {tables.map((table, position) => {
          const columns = columnsAt(table, index);
          const rows = table.rows.map(({ node }, at) => ({ node, cells: columns.map(({ cells }) => cells[at]) }));
          return (
            <NodeTable key={position} state={state} head={{ cells: columns.map(({ head }) => head) }} rows={rows} />
          );
        })}
      </div>
    </section>
  );
}

function columnsAt({ fields, rows }: FieldTable, index: number): Column[] {
  return fields.flatMap(({ name, hasEntries }, field) => {
    const contents = rows.map(({ changes }) => contentAt(changes[field] ?? [], index));
    return (hasEntries ? drawEntries(name, contents) : [drawField(name, contents)]).map(({ head, cells }) => ({
      head,
      cells: cells.map((cell, at) => (rows[at]!.changes[field] === null ? <td key={cell.key} /> : cell)),
    }));
  });
}

/** Renders a field as a single column. A dotted name such as `metadata.epoch` is split over two lines. */
function drawField(name: string, contents: readonly FieldContent[]): Column {
  const lastStep = name.lastIndexOf('.') + 1;
  const head = (
    <th scope="col">
      <small>{name.slice(0, lastStep)}</small>
      {name.slice(lastStep)}
    </th>
  );
  const cells = contents.map(({ values, replaced }) => {
    const text = values.get(0)?.text;
    const Tag = replaced.has(0) ? 'ins' : 'span';
    return (
      <td key={name} title={titleOf({ values, replaced }, 0)}>
        <Tag class="value" data-role={text}>
          {text}
        </Tag>
      </td>
    );
  });
  return { head, cells };
}

function drawEntries(name: string, contents: readonly FieldContent[]): Column[] {
  const columns = arrangeEntries(contents);
  if (columns.length === 0) return [drawField(name, contents)];
  return columns.map(({ first, last, cells }, position) => {
    const isFolded = first !== last;
    const classes = classesOf({ folded: isFolded, first: position === 0 });
    const head = (
      <th scope="col" class={classes}>
        {position === 0 && <b>{name}</b>}
        {`[${nameColumn({ first, last })}]`}
      </th>
    );
    return {
      head,
      cells: cells.map((cell, node) => {
        const content = contents[node]!;
        const changed = content.replaced.has(first);
        const emptyLook = changed ? 'hole' : 'none';
        const look = cell === undefined ? emptyLook : colorAt(cell.variant);
        return (
          <td key={`${name} ${first}`} class={classes} title={isFolded ? undefined : titleOf(content, first)}>
            <span class={classesOf({ cell: true, [look]: true, changed })}>
              {cell?.label ?? (changed && 'removed')}
            </span>
          </td>
        );
      }),
    };
  });
}

function titleOf({ values, replaced }: FieldContent, key: Key): string {
  const earlier = replaced.get(key);
  return [values.get(key)?.text, earlier && `before: ${earlier.text}`].filter(Boolean).join('\n');
}
