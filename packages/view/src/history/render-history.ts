/**
 * Renders a checked history as a self-contained HTML page. The chart is an SVG with one lane per client. When printed,
 * the chart is cut into strips that fit the paper.
 */
import type { ChartBar, CheckReport, HistoryChart, ModelRow } from '@barksim/checkers/internal';
import { escapeMarkup, shortened } from '@barksim/debugger';
import { inRows, layOutAxis } from '../bar-layout.ts';
import { PAGE_SCRIPT, PAGE_STYLE } from './page-assets.ts';

const LANE_HEIGHT = 46;
const ROW_HEIGHT = 24;
const NAME_WIDTH = 110;
const TOP = 34;
const MAX_LABEL_LENGTH = 40;
const LABEL_PADDING = 34;
const LETTER_WIDTH = 7.3;
const STRIP_WIDTH = 1300;
const MAX_STATES = 12;

export function renderHistoryPage(report: CheckReport, chart: HistoryChart): string {
  const { file, verdict, operations, model, format, explanation, models = [] } = report;
  const title = file === '' ? 'History' : file;
  const summary = `${operations} operations, model ${model}, format ${format}`;
  const witness = report.witness.map(({ text }) => text);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeMarkup(title)}: ${verdict}</title>
<style>${PAGE_STYLE}</style>
</head>
<body>
<header>
<h1>${escapeMarkup(title)} <span class="verdict ${verdict}">${verdict}</span></h1>
<p>${escapeMarkup(summary)}</p>
</header>
${explanation === '' ? '' : `<section class="why"><h2>Why</h2><p>${escapeMarkup(explanation)}</p></section>`}
<section class="chart"><h2>History</h2>
${legend(chart)}
${drawChart(chart)}
<div id="detail" role="status">Select an operation to see its details.</div>
</section>
${list('Witness', witness)}
${modelTable(models)}
${list('Notes', [...report.notes, ...chart.notes])}
<script>${PAGE_SCRIPT}</script>
</body>
</html>
`;
}

function legend(chart: HistoryChart): string {
  const roles = new Set(chart.lanes.flatMap(({ bars }) => bars.map(({ role }) => role)));
  const entries: string[] = [];
  if (roles.has('ordered')) entries.push('<span class="key ordered"></span> numbered in a legal order');
  if (roles.has('blocked')) entries.push('<span class="key blocked"></span> violation: not in any legal order');
  if (roles.has('open') && roles.has('ordered')) entries.push('<span class="key open"></span> not part of that order');
  if (roles.has('later')) entries.push('<span class="key later"></span> called after the violation');
  if (chart.lanes.some(({ bars }) => bars.some(({ isWitness }) => isWitness)))
    entries.push('<span class="key open witness"></span> witness');
  return `<p class="legend">${entries.join(' &nbsp; ')}</p>`;
}

function list(heading: string, entries: readonly string[]): string {
  if (entries.length === 0) return '';
  const items = entries.map((entry) => `<li>${escapeMarkup(entry)}</li>`);
  return `<section><h2>${heading}</h2><ol>${items.join('')}</ol></section>`;
}

function modelTable(models: readonly ModelRow[]): string {
  if (models.length === 0) return '';
  const rows = models.map(({ model, holds, explanation = '' }, row) => {
    const isRepeated = explanation !== '' && explanation === models[row - 1]?.explanation;
    const why = isRepeated ? 'same as above' : escapeMarkup(explanation);
    return `<tr><td>${escapeMarkup(model)}</td><td class="${holds}">${holds}</td><td>${why}</td></tr>`;
  });
  const head = '<thead><tr><th>model</th><th>holds</th><th>why</th></tr></thead>';
  return `<section><h2>Models</h2><table>${head}<tbody>${rows.join('')}</tbody></table></section>`;
}

function drawChart(chart: HistoryChart): string {
  const bars = chart.lanes.flatMap((lane) => lane.bars);
  const { positions, ticks, width } = layOutAxis(
    bars,
    (bar) => Math.min(labelOf(bar).length, MAX_LABEL_LENGTH) * LETTER_WIDTH + LABEL_PADDING,
  );
  const xOf = (moment: number): number => positions.get(moment)!;
  const names: string[] = [];
  const parts: string[] = [];
  let y = TOP;
  for (const [number, lane] of chart.lanes.entries()) {
    const rows = inRows(lane.bars);
    const height = LANE_HEIGHT + Math.max(0, rows.length - 1) * ROW_HEIGHT;
    const stripe = number % 2 === 0 ? 'even' : 'odd';
    names.push(`<rect class="lane ${stripe}" x="0" y="${y}" width="${NAME_WIDTH}" height="${height}"/>`);
    names.push(`<text class="name" x="8" y="${y + 27}">${escapeMarkup(lane.name)}</text>`);
    parts.push(`<rect class="lane ${stripe}" x="0" y="${y}" width="${width}" height="${height}"/>`);
    for (const [row, members] of rows.entries())
      for (const bar of members)
        parts.push(drawBar(bar, xOf(bar.from), xOf(bar.to), y + 11 + row * ROW_HEIGHT, chart.statesMet));
    y += height;
  }
  for (const bar of bars)
    if (bar.role === 'blocked')
      parts.push(`<line class="end" x1="${xOf(bar.to)}" y1="${TOP - 12}" x2="${xOf(bar.to)}" y2="${y}"/>`);
  const axis = ticks.map((moment) => `<text class="tick" x="${xOf(moment)}" y="20">${moment}</text>`).join('');
  const height = y + 6;
  const nameGroup = `<g id="names">${names.join('')}</g>`;
  const nameColumn = `<svg class="names" width="${NAME_WIDTH}" height="${height}">${nameGroup}</svg>`;
  const lanes = `<svg width="${width}" height="${height}"><g id="lanes">${axis}${parts.join('')}</g></svg>`;
  const board = `<div class="board">${nameColumn}<div class="scroll">${lanes}</div></div>`;
  return `${board}<div class="strips">${strips(width, height)}</div>`;
}

/** Cuts the chart into strips for printing, repeating the lane names on each strip. */
function strips(width: number, height: number): string {
  const pieces: string[] = [];
  const pieceWidth = Math.min(width, STRIP_WIDTH);
  for (let from = 0; from < width; from += pieceWidth) {
    const viewport = `width="${pieceWidth}" height="${height}" viewBox="${from} 0 ${pieceWidth} ${height}"`;
    const lanes = `<svg x="${NAME_WIDTH}" y="0" ${viewport}><use href="#lanes"/></svg>`;
    pieces.push(`<svg viewBox="0 0 ${NAME_WIDTH + pieceWidth} ${height}"><use href="#names"/>${lanes}</svg>`);
  }
  return pieces.join('');
}

function labelOf({ place, label }: ChartBar): string {
  return place === undefined ? label : `${place}. ${label}`;
}

function drawBar(bar: ChartBar, x: number, end: number, y: number, statesMet: readonly string[]): string {
  const width = Math.max(10, end - x - 3);
  const states =
    bar.stateBefore === undefined
      ? ''
      : `\nstate before: ${bar.stateBefore}\nstate after: ${bar.stateAfter!}\nposition in the order: ${bar.place!}`;
  const met =
    statesMet.length === 0
      ? ''
      : `: while it ran, the state could only be ${statesMet.slice(0, MAX_STATES).join(' or ')}`;
  const why = bar.role === 'blocked' ? `\ndoes not fit into any legal order${met}` : '';
  const room = Math.max(1, Math.floor((width - 8) / LETTER_WIDTH));
  const text = shortened(labelOf(bar), room);
  const classes = `bar ${bar.role}${bar.isWitness ? ' witness' : ''}${bar.to === Infinity ? ' pending' : ''}`;
  const detail = escapeMarkup(`${bar.text}${states}${why}`);
  const box = `<rect x="${x.toFixed(1)}" y="${y}" width="${width.toFixed(1)}" height="20" rx="4"/>`;
  const label = `<text x="${(x + 5).toFixed(1)}" y="${y + 14}">${escapeMarkup(text)}</text>`;
  return `<g class="${classes}" tabindex="0" data-detail="${detail}"><title>${detail}</title>${box}${label}</g>`;
}
