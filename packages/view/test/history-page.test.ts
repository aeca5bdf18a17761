import { describe, expect, it } from 'vitest';
import { checkFile } from '@barksim/checkers';
import { chartHistory, type CheckFileOptions } from '@barksim/checkers/internal';
import { renderHistoryPage } from '../src/history/render-history.ts';

const STALE = [
  '{"client":1,"f":"write","value":1,"invoked":1,"returned":2}',
  '{"client":1,"f":"write","value":2,"invoked":3,"returned":4}',
  '{"client":2,"f":"read","result":1,"invoked":5,"returned":6}',
  '{"client":3,"f":"read","result":2,"invoked":7,"returned":8}',
].join('\n');

function pageOf(text: string, options: CheckFileOptions = {}): string {
  const report = checkFile(text, options);
  return renderHistoryPage(report, chartHistory(text, report, options));
}

describe('the history page', () => {
  const html = pageOf(STALE, { file: '<stale>.jsonl', table: true });

  it('is self-contained', () => {
    expect(html).not.toMatch(/(?:src|href)="(?!#)/);
    expect(html).not.toMatch(/https?:\/\/(?!www\.w3\.org)/);
    expect(html).not.toContain('import(');
  });

  it('has a lane for each client, and shows the legal order with its states', () => {
    for (const client of [1, 2, 3]) expect(html).toContain(`>client ${client}<`);
    expect(/class="bar ordered witness"[^>]*data-detail="(op2 [^"]*)"/.exec(html)?.[1]).toMatch(
      /^op2 \(write 2, called by client 1 .*state before: 1\nstate after: 2\nposition in the order: 2$/s,
    );
  });

  it('marks the blocked operation and explains it', () => {
    expect(/class="bar blocked witness"[^>]*data-detail="([^"]*)"/.exec(html)?.[1]).toMatch(
      /^op3 \(read -&gt; 1.*client 2 .*does not fit into any legal order: while it ran, the state could only be 2$/s,
    );
    expect(html).toMatch(/class="bar later"[^>]*data-detail="op4 \([^"]*called by client 3/);
    expect(html).toContain('class="verdict violation"');
  });

  it('shows which models hold', () => {
    expect(html).toMatch(/<td>linearizable<\/td><td class="no">no/);
    expect(html).toMatch(/<td>sequential<\/td><td class="yes">yes/);
  });

  it("draws a client's overlapping operations in separate rows, with a legend", async () => {
    const page = pageOf(`{"client":1,"f":"write","value":9,"invoked":0,"returned":null}\n${STALE}`);
    const [chart] = /<p class="legend">.*(?=<div id="detail")/s.exec(page)!;
    await expect(chart.replaceAll(/(?=<(?:rect|svg|g|line) )/g, '\n')).toMatchFileSnapshot('golden/history-chart.txt');
  });

  it('escapes names and values', () => {
    expect(html).toContain('&lt;stale&gt;.jsonl');
    expect(html).not.toContain('<stale>');
  });

  it('also shows correct histories and transactions', () => {
    const correct = pageOf(STALE.split('\n').slice(0, 2).join('\n'));
    expect(correct).toContain('class="verdict ok"');
    const skewed = '{"sessions":[[{"ops":[["r","x",null],["w","x",1]]}],[{"ops":[["r","x",null],["w","x",2]]}]]}';
    expect(pageOf(skewed)).toMatch(/>session 0<[^]*lost-update/);
  });
});
