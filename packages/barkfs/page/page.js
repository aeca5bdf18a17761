/** The status page. Asks the gateway for the status of the cluster once per second. */
const COUNTS = {
  files: 'files',
  chunks: 'chunks',
  leases: 'leases',
  underReplicated: 'under-replicated',
  repairs: 'repairs in progress',
  unavailable: 'unavailable',
};

const find = (selector) => document.querySelector(selector);

/** File names come from clients, so all content is text. */
function element(tag, content, className = '') {
  const created = Object.assign(document.createElement(tag), { className });
  created.append(...[content].flat());
  return created;
}

function showHealth(className, textContent) {
  if (find('#health').textContent !== textContent) Object.assign(find('#health'), { className, textContent });
}

function healthOf({ problems }) {
  if (problems.length === 0) return ['good', 'All servers run. No chunk misses a replica.'];
  return [problems[0].severity, problems.map(({ text }) => text).join(' ')];
}

function stateOf(node, id, leader) {
  if (!node.isUp) return ['bad', 'down', 'no reply'];
  if (node.isRetired) return ['bad', 'retired', 'has lost its disk'];
  if (node.role === 'gateway') return ['good', 'up', `operations in progress: ${node.operations}`];
  if (node.role === 'master')
    return ['good', node.name === leader?.name ? 'leader' : 'follower', `term ${node.term}, entry ${node.applied}`];
  const stored = `${node.replicas} replicas, ${(node.bytes / 1e6).toFixed(1)} MB, ${(node.freeBytes / 1e9).toFixed(1)} GB free`;
  if (node.isFull) return ['bad', 'full', stored];
  if (node.corrupt + node.failedReads > 0) return ['warning', 'damaged', stored];
  return leader?.registered.includes(id) ? ['good', 'up', stored] : ['warning', 'not registered', stored];
}

function serverCard(node, id, leader) {
  const [className, state, details] = stateOf(node, id, leader);
  return element('li', [
    element('b', [`${node.name} `, element('span', state, className)]),
    details,
    element('small', `${node.role} at ${node.address}`),
  ]);
}

function chunkRow({ handle, path, version, replicas, missing, lease, repair }, names) {
  const waiting = missing > 0 ? `${missing} missing` : '';
  return element('tr', [
    element('td', handle),
    element('td', path.replace(/^\/\.barkfs\/.*/, '(upload in progress)').replace(/^\/\.deleted\/.*/, '(deleted)')),
    element('td', version),
    replicas.length === 0
      ? element('td', 'none', 'bad')
      : element(
          'td',
          replicas
            .map((id) => names[id])
            .sort()
            .join(' '),
        ),
    element('td', lease ? `${names[lease.primary]} for ${(lease.leftMicros / 1e6).toFixed(1)} s` : ''),
    element('td', repair ? `copying ${names[repair.source]} → ${names[repair.target]}` : waiting, 'warning'),
  ]);
}

function show(status) {
  const { nodes, leader } = status;
  const names = nodes.map(({ name }) => name);
  const countCard = ([key, label]) =>
    element('li', [element('b', leader?.counts[key] ?? '?'), element('small', label)]);
  showHealth(...healthOf(status));
  find('#counts').replaceChildren(...Object.entries(COUNTS).map(countCard));
  find('#servers').replaceChildren(...nodes.map((node, id) => serverCard(node, id, leader)));
  find('#shown').textContent = leader ? `${leader.chunks.length} of ${leader.counts.chunks}, most urgent first` : '';
  find('tbody').replaceChildren(...(leader?.chunks ?? []).map((chunk) => chunkRow(chunk, names)));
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
    if (!document.hidden) await refresh().catch(() => showHealth('bad', 'The gateway does not reply.'));
    await new Promise((resolve) => setTimeout(resolve, 1_000));
  }
}

void refreshForever();
