/** The status page. Polls the gateway for the cluster's status once per second. */
const COUNTS = {
  files: 'files',
  chunks: 'chunks',
  leases: 'leases',
  underReplicated: 'under-replicated',
  repairs: 'repairs in progress',
  unavailable: 'unavailable',
};

const find = (selector) => document.querySelector(selector);

/** Creates an element. Strings are added as text, never as HTML, because file names come from clients. */
function element(tag, content, className = '') {
  const created = Object.assign(document.createElement(tag), { className });
  created.append(...[content].flat());
  return created;
}

function formatBytes(bytes) {
  const power = Math.min(4, Math.floor(Math.log10(Math.max(1, bytes)) / 3));
  return `${Number((bytes / 1_000 ** power).toPrecision(3))} ${['B', 'kB', 'MB', 'GB', 'TB'][power]}`;
}

function showHealth(className, textContent) {
  if (find('#health').textContent !== textContent) Object.assign(find('#health'), { className, textContent });
}

function healthOf({ problems }) {
  if (problems.length === 0) return ['good', 'All servers are running, and all chunks are fully replicated.'];
  return [problems[0].severity, problems.map(({ text }) => text).join(' ')];
}

function stateOf(node, id, leader) {
  if (!node.isUp) return ['bad', 'down', 'not responding'];
  if (node.isRetired) return ['bad', 'retired', 'lost its disk'];
  if (node.role === 'gateway') return ['good', 'up', `operations in progress: ${node.operations}`];
  if (node.role === 'master' && leader?.voters.includes(id) === false) return ['warning', 'spare', 'non-voting'];
  if (node.role === 'master')
    return ['good', node.name === leader?.name ? 'leader' : 'follower', `term ${node.term}, entry ${node.applied}`];
  const stored = `${node.replicas} replicas, ${formatBytes(node.bytes)}`;
  if (leader?.draining.includes(id)) return ['warning', 'draining', stored];
  if (node.isFull) return ['bad', 'full', stored];
  if (node.corrupt + node.failedReads > 0) return ['warning', 'damaged', stored];
  return leader?.registered.includes(id) ? ['good', 'up', stored] : ['warning', 'not registered', stored];
}

/** Renders a usage meter for the whole disk, including data that isn't BarkFS's. */
function diskUsage({ role, freeBytes, totalBytes }) {
  if (role !== 'chunkserver' || totalBytes === undefined) return [];
  const value = 1 - freeBytes / totalBytes;
  const meter = Object.assign(element('meter', []), { value, low: 0.8, high: 0.95, optimum: 0, title: 'Disk usage' });
  return [meter, element('small', `${formatBytes(freeBytes)} of ${formatBytes(totalBytes)} free`)];
}

function serverCard(node, id, leader) {
  const [className, state, details] = stateOf(node, id, leader);
  return element('li', [
    element('b', [`${node.name} `, element('span', state, className)]),
    details,
    ...diskUsage(node),
    element('small', `${node.role} at ${node.address}`),
  ]);
}

function chunkRow({ handle, path, version, good, corrupt, isUnavailable, missing, lease, repair }, names) {
  const namesOf = (ids) => ids.map((id) => names[id]).sort();
  const holders = [...namesOf(good), ...namesOf(corrupt).map((name) => `${name} (corrupt)`)].join(' ');
  const waiting = missing > 0 ? `${missing} missing` : '';
  return element('tr', [
    element('td', handle),
    element('td', path.replace(/^\/\.barkfs\/.*/, '(upload in progress)').replace(/^\/\.deleted\/.*/, '(deleted)')),
    element('td', version),
    element('td', holders || 'none', isUnavailable ? 'bad' : ''),
    element('td', lease ? `${names[lease.primary]} for ${(lease.leftMicros / 1e6).toFixed(1)} s` : ''),
    element(
      'td',
      repair ? `copying ${namesOf(repair.sources).join(' ')} → ${names[repair.target]}` : waiting,
      'warning',
    ),
  ]);
}

function eventRow({ atMillis, node, level, text, count }) {
  return element('tr', [
    element('td', new Date(atMillis).toLocaleString()),
    element('td', node),
    element('td', count > 1 ? `${text} (${count} times)` : text, level === 'warn' ? 'warning' : ''),
  ]);
}

function countCards({ nodes, leader }) {
  const card = (value, label) => element('li', [element('b', value), element('small', label)]);
  const servers = nodes.filter(({ role, isUp }) => role === 'chunkserver' && isUp);
  const leastFree = servers.length === 0 ? '?' : formatBytes(Math.min(...servers.map(({ freeBytes }) => freeBytes)));
  return [
    card(formatBytes(servers.reduce((sum, { bytes }) => sum + bytes, 0)), 'in replicas'),
    card(leastFree, 'free on the fullest disk'),
    ...Object.entries(COUNTS).map(([key, label]) => card(leader?.counts[key] ?? '?', label)),
  ];
}

function show(status) {
  const { nodes, leader, events } = status;
  const names = nodes.map(({ name }) => name);
  showHealth(...healthOf(status));
  find('#counts').replaceChildren(...countCards(status));
  find('#servers').replaceChildren(
    ...nodes.flatMap((node, id) => (node.isRemoved ? [] : serverCard(node, id, leader))),
  );
  find('#events').replaceChildren(...events.map(eventRow));
  find('#shown').textContent = leader ? `${leader.chunks.length} of ${leader.counts.chunks}, most urgent first` : '';
  find('#chunks').replaceChildren(...(leader?.chunks ?? []).map((chunk) => chunkRow(chunk, names)));
}

async function refresh() {
  if (location.hash !== '') {
    sessionStorage.setItem('token', location.hash.slice(1));
    history.replaceState(null, '', location.pathname);
  }
  const headers = { authorization: `Bearer ${sessionStorage.getItem('token')}` };
  const response = await fetch('/.barkfs/status', { headers, credentials: 'omit', signal: AbortSignal.timeout(5_000) });
  find('main').hidden = !response.ok;
  find('form').hidden = response.ok;
  if (response.ok) show(await response.json());
  else showHealth('warning', response.status === 401 ? 'Enter a valid token.' : await response.text());
}

find('form').addEventListener('submit', (event) => {
  event.preventDefault();
  sessionStorage.setItem('token', find('input').value.trim());
});

async function refreshForever() {
  for (;;) {
    if (!document.hidden) await refresh().catch(() => showHealth('bad', 'The gateway is not responding.'));
    await new Promise((resolve) => setTimeout(resolve, 1_000));
  }
}

void refreshForever();
