// SPDX-License-Identifier: Apache-2.0
// Each page is a function of {api, cluster, parameters} that returns its elements.
import {action, bytes, chart, count, duration, facts, graph, html, link, note, table} from './elements.js';

const SESSIONS_PER_PAGE = 1000;
const DRAWN_WAITS = 12;

const title = text => html('h1', {}, text);
const heading = text => html('h2', {}, text);
const kindOf = object => object.kind.replace('KIND_', '').toLowerCase();
const objectLink = object => link(object.name || `object ${object.object}`, 'object', {id: object.object});
const ownerName = owner => `${owner.client_name || 'session'} (${owner.session})`;
const leaderOf = cluster => cluster.nodes.filter(node => node.serving).sort((a, b) => b.term - a.term)[0];
const leads = cluster => leaderOf(cluster)?.node === cluster.node;

const ownerLink = (owner, cluster) =>
  cluster.admin ? link(ownerName(owner), 'session', {id: owner.session}) : ownerName(owner);

/** Returns the button on the leader, and on another node a link to the same page of the leader. */
function onLeader(cluster, button) {
  const leader = cluster.nodes.find(node => node.node === cluster.node).leader;
  if (leads(cluster)) {
    return button;
  }
  return cluster.consoles[leader]
    ? html('a', {href: `${cluster.consoles[leader]}/${location.hash}`}, `${button.textContent} on the leader ${leader}`)
    : html('span', {class: 'faint'}, `${button.textContent} needs the leader`);
}

function nodeRow(cluster, node) {
  const member = leaderOf(cluster)?.membership.find(each => each.node === node.node);
  const state = html('span', {class: node.not_ready ? 'bad' : 'good'}, node.not_ready || 'ready');
  const role = node.serving ? 'leader' : member?.learner ? 'learner' : member ? 'follower' : '–';
  const lag = member?.lag_entries === undefined ? '–' : count(member.lag_entries);
  if (!node.version) {
    return [node.node, role, state, '–', '–', lag, '–', '–', '–', '–', ''];
  }
  const expiry = Math.min(...node.certificates.map(certificate => certificate.not_after_millis));
  const mayLead = cluster.admin && leads(cluster) && role === 'follower';
  return [node.node, role, state, node.term, count(node.applied_index), lag, bytes(node.disk_used_bytes),
    bytes(node.disk_free_bytes), node.version, isFinite(expiry) ? new Date(expiry).toISOString().slice(0, 10) : 'no TLS',
    mayLead ? action('Make leader', 'transfer-leadership', {node: node.node},
      `Transfer the leadership to ${node.node}? Calls of clients pause for a moment.`) : ''];
}

function clusterPage({cluster}) {
  const own = cluster.nodes.find(node => node.node === cluster.node);
  const snapshot = action('Take snapshot', 'snapshot', {}, `Take a snapshot on ${own.node} now?`);
  return [
    title(`Cluster ${own.cluster}`),
    facts([
      ['Leader', own.leader || html('span', {class: 'bad'}, 'none')],
      ['Sessions', count(own.sessions)],
      ['Cluster version', own.cluster_version],
      ['Authentication', own.authentication_enabled ? 'enabled' : 'disabled'],
      [`Snapshot of ${own.node}`, [own.snapshot_index > 0 ? `at entry ${count(own.snapshot_index)} ` : 'none ', cluster.admin ? snapshot : '']],
    ]),
    heading('Members'),
    table(['Node', 'Role', 'State', 'Term', 'Applied', 'Lag', 'Disk used', 'Disk free', 'Release', 'TLS until', 'Action'],
      cluster.nodes.map(node => nodeRow(cluster, node))),
  ];
}

const stateOf = object => object[kindOf(object).replace('rlock', 'lock')];

/** Returns the queues of waiters of an object, each with what they wait for. */
const queuesOf = state => [['waiters', 'its turn'], ['getters', 'an item'], ['putters', 'room'], ['joiners', 'all items to be done']]
  .filter(([field]) => state?.[field])
  .map(([field, awaited]) => ({...state[field], awaited}));

const SUMMARIES = {
  lock: state => state.held ? 'held' : state.closed_nanos > 0 ? 'closed (lock delay)' : 'free',
  rlock: state => state.held ? `held ${state.hold_count} times` : 'free',
  lock_table: state => `${count(state.keys_total)} keys in use`,
  election: state => state.held ? 'has a leader' : state.closed_nanos > 0 ? 'closed (lock delay)' : 'no leader',
  read_write_lock: state => state.writer.held ? 'held by a writer' : state.readers_total > 0 ? `${count(state.readers_total)} readers` : SUMMARIES.lock(state.writer),
  semaphore: state => `${count(state.available)} permits available`,
  queue: state => `${count(state.size)} items, ${count(state.delivered)} delivered`,
  barrier: state => state.broken ? 'broken' : `round ${state.round}`,
  event: state => state.set ? 'set' : 'not set',
  array: state => `${count(state.length)} cells`,
  value: state => state.value ? textOf(state.value) : 'a large value',
  condition: state => `of the lock ${state.lock}`,
};

/** Summarizes a stored value. */
function textOf(value) {
  const [type, held] = Object.entries(value).find(([field]) => field !== 'fingerprint' && field !== 'original');
  switch (type) {
    case 'null': return 'null';
    case 'list': return `${(held.flavor ?? 'list').toLowerCase().replace('_', ' ')} of ${count(held.elements?.length ?? 0)} elements`;
    case 'map': return `map of ${count(held.entries?.length ?? 0)} entries`;
    case 'reference': return `object ${held.object}`;
    case 'opaque': return `value of the codec ${held.codec}`;
    default: return String(held).length > 200 ? `${held.slice(0, 200)}…` : String(held);
  }
}

/** Summarizes a kind that is not in SUMMARIES: by its size if it has one, otherwise by its plain fields. */
const fieldsOf = state => Object.entries('size' in state ? {size: state.size} : state)
  .filter(([, value]) => typeof value !== 'object')
  .map(([field, value]) => `${field.replaceAll('_', ' ')} ${/^\d+$/.test(value) ? count(value) : value}`)
  .join(', ');

function summaryOf(object) {
  const state = stateOf(object);
  const summary = SUMMARIES[kindOf(object)] ?? fieldsOf;
  return state ? summary(state) : 'no right to read';
}

const leaseOf = state => state.lease_nanos ? `, lease ends in ${duration(state.lease_nanos)}` : '';

const holdersOf = state => [
  ...state?.holder ? [[state.holder, `for ${duration(state.held_nanos)}${leaseOf(state)}`]] : [],
  ...(state?.keys ?? []).filter(each => each.state.held).map(each => [each.state.holder, `the key ${each.key}`]),
  ...state?.writer?.held ? [[state.writer.holder, `the write lock for ${duration(state.writer.held_nanos)}${leaseOf(state.writer)}`]] : [],
  ...(state?.readers ?? []).map(each => [each.holder, `the read lock for ${duration(each.held_nanos)}${leaseOf(each)}`]),
  ...(state?.holders ?? []).map(each => [each.owner, `${count(each.permits)} permits`]),
  ...(state?.consumers ?? []).map(each => [each.owner, `${count(each.deliveries)} deliveries`]),
];

function objectRow(object, cluster) {
  const state = stateOf(object);
  const holders = holdersOf(state);
  const queues = queuesOf(state);
  const waits = queues.flatMap(queue => queue.first).map(waiter => waiter.waited_nanos);
  return [objectLink(object), kindOf(object), summaryOf(object),
    holders.length === 0 ? '–' : [ownerLink(holders[0][0], cluster), holders.length > 1 ? ' and others' : ''],
    state?.held ? duration(state.held_nanos) : '–',
    queues.length === 0 ? '–' : count(queues.reduce((sum, queue) => sum + Number(queue.total), 0)),
    waits.length === 0 ? '–' : duration(Math.max(...waits))];
}

async function objectsPage({api, cluster, parameters}) {
  const page = await api(`objects?${parameters}`);
  return [
    title('Objects'),
    table(['Name', 'Kind', 'State', 'Holder', 'Held for', 'Waiters', 'Longest wait'],
      page.objects.map(object => objectRow(object, cluster)), 'There is no such object to which you have a right.'),
    html('p', {}, page.next ? link('Next page', 'objects', {prefix: parameters.get('prefix') ?? '', after: page.next}) : []),
  ];
}

/** Lists the keys of a lock table that are in use. */
function keysOf(state, cluster) {
  const release = ({key, lock, state: {token}}) => onLeader(cluster, action('Force release', 'force-release', {id: lock, 'fencing-token': token},
    `Release the key ${key} by force? Its holder may continue to work. Only fencing tokens protect against that.`));
  return [
    heading(state.keys.length < state.keys_total ? `The first ${state.keys.length} keys` : 'Keys'),
    table(['Key', 'State', 'Waiters', 'Fencing token'], state.keys.map(each => [each.key,
      each.state.held ? `held for ${duration(each.state.held_nanos)}${leaseOf(each.state)}` : SUMMARIES.lock(each.state),
      count(each.state.waiters.total), each.state.held ? [`${each.state.token} `, release(each)] : '–']), 'No key is in use.'),
  ];
}

async function objectPage({api, cluster, parameters}) {
  const object = await api(`object?${parameters}`);
  const state = stateOf(object);
  const name = object.name || `object ${object.object}`;
  const grant = state.writer?.held ? state.writer : state.readers?.[0] ?? state;
  const release = () => onLeader(cluster, action('Force release', 'force-release', {id: object.object, 'fencing-token': grant.token},
    `Release ${name} by force? Its holder may continue to work. Only fencing tokens protect against that.`));
  return [
    title(name),
    facts([['Kind', kindOf(object)], ['Id', object.object], ['State', summaryOf(object)],
      ...object.ttl_nanos ? [['Time to live', duration(object.ttl_nanos)]] : [],
      ...grant.held ? [['Fencing token', [`${grant.token} `, release()]]] : []]),
    ...object.lock_table ? keysOf(state, cluster) : [],
    heading('Holders'),
    table(['Session', 'Host', 'Holds'],
      holdersOf(state).map(([owner, holds]) => [ownerLink(owner, cluster), owner.host, holds]), 'No session holds anything.'),
    heading('Waiters'),
    table(['Session', 'Host', 'Waits for', 'Since'], queuesOf(state).flatMap(queue => queue.first.map(waiter =>
      [ownerLink(waiter.owner, cluster), waiter.owner.host, queue.awaited, duration(waiter.waited_nanos)])), 'No command waits.'),
  ];
}

async function sessionsPage({api, parameters}) {
  const {sessions} = await api(`sessions?${parameters}`);
  return [
    title('Sessions'),
    table(['Session', 'User', 'Client', 'Host', 'TTL', 'Holdings', 'Waits', 'Longest wait'], sessions.map(each =>
      [link(each.session, 'session', {id: each.session}), each.user || '–', each.client_name, each.host, duration(each.ttl_nanos),
        count(each.holdings), count(each.waits), each.waits ? duration(each.oldest_wait_nanos) : '–']), 'No session is open.'),
    html('p', {}, sessions.length === SESSIONS_PER_PAGE ? link('Next page', 'sessions', {after: sessions.at(-1).session}) : []),
  ];
}

async function sessionPage({api, cluster, parameters}) {
  const {summary, holdings, waits} = await api(`session?${parameters}`);
  return [
    title(`Session ${summary.session}`),
    facts([['User', summary.user || '–'], ['Client', summary.client_name], ['Host', summary.host], ['TTL', duration(summary.ttl_nanos)]]),
    html('p', {}, onLeader(cluster, action('End session', 'end-session', {id: summary.session},
      `End the session of ${summary.client_name}? Everything that it holds is released. Its client may continue to work.`))),
    heading('Holds'),
    table(['Object', 'Kind'], holdings.map(object => [objectLink(object), kindOf(object)]), 'It holds nothing.'),
    heading('Waits for'),
    table(['Object', 'Kind', 'Since'],
      waits.map(wait => [objectLink(wait.object), kindOf(wait.object), duration(wait.waited_nanos)]), 'It waits for nothing.'),
  ];
}

async function deadlocksPage({api, cluster}) {
  const {deadlocked, waiting, incomplete} = await api('deadlocks');
  const thread = owner => `${ownerName(owner)}, thread ${owner.tag}`;
  const waits = (links, ifEmpty) => table(['Waiter', 'Waits for', 'Since', 'Holder', 'Held for'], links.map(each =>
    [ownerLink(each.waiter, cluster), objectLink(each), duration(each.waited_nanos), ownerLink(each.holder, cluster),
      duration(each.held_nanos)]), ifEmpty);
  const edges = deadlocked.slice(0, DRAWN_WAITS).map(each => ({from: thread(each.waiter), to: thread(each.holder), label: each.name}));
  return [
    title('Deadlocks'),
    ...edges.length > 0 ? [note('Each arrow leads from a waiter to the holder of its lock.'), graph(edges), heading('Waits in cycles')] : [],
    waits(deadlocked, 'No owners wait for each other.'),
    note(incomplete ? 'There are too many waits to show all.' : []),
    heading('Other waits for locks'),
    waits(waiting, 'There is none.'),
  ];
}

const samples = [];

async function ratesPage({api, cluster}) {
  samples.push(await api('counters'));
  samples.splice(0, samples.length - 61);
  const rate = field => samples.slice(1).map((now, i) =>
    Math.max(0, 1000 * (now[field] - samples[i][field]) / Math.max(1, now.time_millis - samples[i].time_millis)));
  return [
    title(`Rates of ${cluster.node}`),
    html('div', {class: 'charts'},
      chart('Commands and grants a second', rate('revision')),
      chart('Log entries a second', rate('applied_index')),
      chart('Refused requests a second', rate('refusals')),
      chart('Sessions', samples.map(sample => Number(sample.sessions)))),
    note('The lines show up to two minutes in which this page was open.'),
  ];
}

export const PAGES = new Map(Object.entries({
  cluster: clusterPage, objects: objectsPage, object: objectPage, sessions: sessionsPage, session: sessionPage,
  deadlocks: deadlocksPage, rates: ratesPage,
}));
