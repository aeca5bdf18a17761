/** Renders a run as a single HTML file that works offline. */
import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { escapeMarkup } from '@barksim/debugger';
import { formatMicros, type ReportedViolation } from '@barksim/sim-core';
import { APP_ID, CONTENT_ID, SIMULATOR_ID, type PageContent } from '../page/page-content.ts';

export interface PageParts {
  readonly styles: string;
  /** The bundled UI script. */
  readonly program: string;
  /** The bundled worker script, or undefined if all runs are precomputed. */
  readonly simulator: string | undefined;
  /** License notices for the packages bundled into both scripts. */
  readonly notices: string;
}

/** Returns the page's HTML. The violation and the events that explain it are readable even with JavaScript disabled. */
export function renderPage(content: PageContent, { styles, program, simulator, notices }: PageParts): string {
  const { saved, name, command } = content.runs[0]!;
  const { violation, scenario, story } = saved;
  const lines = story?.lines.map(
    ({ eventIndex, atMicros, text }) =>
      `<li><b>#${eventIndex}</b> <time>${formatMicros(atMicros)}</time> ${escapeMarkup(text)}</li>`,
  );
  const policy = [
    "default-src 'none'",
    `script-src 'sha256-${createHash('sha256').update(program).digest('base64')}' blob:`,
    'worker-src blob:',
    "style-src 'unsafe-inline'",
  ].join('; ');
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<meta name="viewport" content="width=device-width">
<title>${escapeMarkup(`${violation?.property ?? 'No violation'} in ${scenario}`)}</title>
<style>${styles}</style>
</head>
<body>
<div id="${APP_ID}"><main class="plain">
${renderVerdict(violation)}
<p class="meta">${escapeMarkup(name)} · <code>${escapeMarkup(command)}</code></p>
<ol class="story">
${lines?.join('\n') ?? ''}
</ol>
</main></div>
${renderData(CONTENT_ID, JSON.stringify(content))}
${simulator === undefined ? '' : renderData(SIMULATOR_ID, simulator)}
<script type="module">${program}</script>
<!--
${notices.replaceAll('-->', '')}
-->
</body>
</html>
`;
}

function renderVerdict(violation: ReportedViolation | undefined): string {
  if (violation === undefined) return '<h1><span class="verdict good">No violation</span></h1>';
  const [property, expected, seen] = [violation.property, violation.expected, violation.seen].map(escapeMarkup);
  return `<h1><span class="verdict bad">Violated:</span> ${property}</h1>
<dl class="facts"><dt>Expected</dt><dd>${expected}</dd><dt>Seen</dt><dd class="bad">${seen}</dd></dl>`;
}

function renderData(id: string, text: string): string {
  return `<script type="text/plain" id="${id}">${gzipSync(text).toString('base64')}</script>`;
}
