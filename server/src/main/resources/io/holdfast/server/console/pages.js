// SPDX-License-Identifier: Apache-2.0
// Each page is a function of {api, cluster, parameters} that returns its elements.
import {bytes, count, duration, facts, graph, html, link, note, shortened, table} from './elements.js';
import {action} from './forms.js';
import {badge, pager, tiles} from './widgets.js';

const SESSIONS_PER_PAGE = 1000;
const DRAWN_WAITS = 12;

export const title = text => html('h1', {}, text);
export const heading = text => html('h2', {}, text);
export const kindOf = object => object.kind.replace('KIND_', '').toLowerCase();
export const objectLink = object => link(object.name || `object ${object.object}`, 'object', {id: object.object});
const counted = (number, one, many = `${one}s`) => `${count(number)} ${Number(number) === 1 ? one : many}`;
const ownerName = owner => `${owner.client_name || 'session'} (${owner.session})`;
export const leaderOf = cluster => cluster.nodes.filter(node => node.serving).sort((a, b) => b.term - a.term)[0];
export const leads = cluster => leaderOf(cluster)?.node === cluster.node;

export const ownerLink = (owner, cluster) =>
  cluster.admin ? link(ownerName(owner), 'session', {id: owner.session}) : ownerName(owner);

/** Returns the button on the leader, and on another node a link to the same page of the leader. */
export function onLeader(cluster, button, label = button.props.children) {
  const leader = cluster.nodes.find(node => node.node === cluster.node).leader;
  if (leads(cluster)) {
    return button;
  }
  return cluster.consoles[leader]
    ? html('a', {href: `${cluster.consoles[leader]}/${location.hash}`}, `${label} on the leader ${leader}`)
    : html('span', {class: 'faint'}, `${label} needs the leader`);
}

function nodeRow(cluster, node) {
  const member = leaderOf(cluster)?.membership.find(each => each.node === node.node);
  const state = node.not_ready ? html('span', {class: 'bad'}, node.not_ready) : badge('ready', 'good');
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

export function clusterPage({cluster}) {
  const own = cluster.nodes.find(node => node.node === cluster.node);
  const snapshot = action('Take snapshot', 'snapshot', {}, `Take a snapshot on ${own.node} now?`);
  return [
    title(`Cluster ${own.cluster}`),
    tiles([
      ['Leader', own.leader || html('span', {class: 'bad'}, 'none')],
      ['Sessions', count(own.sessions)],
      ['Cluster version', own.cluster_version],
      ['Authentication', own.authentication_enabled ? 'enabled' : 'disabled'],
    ]),
    facts([
      [`Snapshot of ${own.node}`, [own.snapshot_index > 0 ? `at entry ${count(own.snapshot_index)} ` : 'none ', cluster.admin ? snapshot : '']],
    ]),
    heading('Members'),
    table(['Node', 'Role', 'State', 'Term', 'Applied', 'Lag', 'Disk used', 'Disk free', 'Release', 'TLS until', 'Action'],
      cluster.nodes.map(node => nodeRow(cluster, node))),
  ];
}

export const stateOf = object => object[kindOf(object).replace('rlock', 'lock')];

/** Returns the queues of waiters of an object, each with what they wait for. */
export const queuesOf = state => [['waiters', 'its turn'], ['getters', 'an item'], ['putters', 'room'], ['joiners', 'all items to be done']]
  .filter(([field]) => state?.[field])
  .map(([field, awaited]) => ({...state[field], awaited}));

const SUMMARIES = {
  lock: state => state.held ? 'held' : state.closed_nanos > 0 ? 'closed (lock delay)' : 'free',
  rlock: state => state.held ? `held ${state.hold_count} times` : 'free',
  lock_table: state => `${counted(state.keys_total, 'key')} in use`,
  election: state => state.held ? 'has a leader' : state.closed_nanos > 0 ? 'closed (lock delay)' : 'no leader',
  read_write_lock: state => state.writer.held ? 'held by a writer' : state.readers_total > 0 ? counted(state.readers_total, 'reader') : SUMMARIES.lock(state.writer),
  semaphore: state => `${counted(state.available, 'permit')} available`,
  queue: state => `${counted(state.size, 'item')}, ${count(state.delivered)} delivered`,
  barrier: state => state.broken ? 'broken' : `round ${state.round}`,
  event: state => state.set ? 'set' : 'not set',
  array: state => `${count(state.length)} cells`,
  value: () => 'a value',
  dict: state => counted(state.size, 'entry', 'entries'),
  condition: state => `of the lock ${state.lock}`,
};

/** Summarizes a kind that is not in SUMMARIES: by its size if it has one, otherwise by its plain fields. */
const fieldsOf = state => Object.entries('size' in state ? {size: state.size} : state)
  .filter(([, value]) => typeof value !== 'object')
  .map(([field, value]) => `${field.replaceAll('_', ' ')} ${/^\d+$/.test(value) ? count(value) : value}`)
  .join(', ');

export function summaryOf(object) {
  const state = stateOf(object);
  const summary = SUMMARIES[kindOf(object)] ?? fieldsOf;
  return state ? summary(state) : 'no right to read';
}

export const leaseOf = state => state.lease_nanos ? `, lease ends in ${duration(state.lease_nanos)}` : '';

export const holdersOf = state => [
  ...state?.holder ? [[state.holder, `for ${duration(state.held_nanos)}${leaseOf(state)}`]] : [],
  ...(Array.isArray(state?.keys) ? state.keys : []).filter(each => each.state.held).map(each => [each.state.holder, `the key ${each.key}`]),
  ...state?.writer?.held ? [[state.writer.holder, `the write lock for ${duration(state.writer.held_nanos)}${leaseOf(state.writer)}`]] : [],
  ...(state?.readers ?? []).map(each => [each.holder, `the read lock for ${duration(each.held_nanos)}${leaseOf(each)}`]),
  ...(state?.holders ?? []).map(each => [each.owner, counted(each.permits, 'permit')]),
  ...(state?.consumers ?? []).map(each => [each.owner, counted(each.deliveries, 'delivery', 'deliveries')]),
];

export async function sessionsPage({api, parameters}) {
  const {sessions} = await api(`sessions?${parameters}`);
  return [
    title('Sessions'),
    table(['Session', 'User', 'Client', 'Host', 'TTL', 'Holdings', 'Waits', 'Longest wait'], sessions.map(each =>
      [link(each.session, 'session', {id: each.session}), each.user || '–', each.client_name, each.host, duration(each.ttl_nanos),
        count(each.holdings), count(each.waits), each.waits ? duration(each.oldest_wait_nanos) : '–']), 'No session is open.'),
    pager(parameters, sessions.length === SESSIONS_PER_PAGE ? sessions.at(-1).session : ''),
  ];
}

export async function sessionPage({api, cluster, parameters}) {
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

export async function deadlocksPage({api, cluster}) {
  const {deadlocked, waiting, incomplete} = await api('deadlocks');
  const thread = owner => `${ownerName({...owner, client_name: shortened(owner.client_name, 12)})}, thread ${owner.tag}`;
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
