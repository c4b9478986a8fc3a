// SPDX-License-Identifier: Apache-2.0
// @ts-check
// Lists of objects and of watches.
import {bytes, count, duration, hashOf, html, link, note, shortened, table} from './elements.js';
import {choice, filter, search} from './forms.js';
import {holdersOf, kindOf, objectLink, ownerLink, queuesOf, stateOf, summaryOf, title} from './pages.js';
import {badge, banner, code, gauge, pager, tiles} from './widgets.js';

/** @type {Record<Exclude<keyof v1.Parameters, 'attachment'> | '', string>} */
const KINDS = {
  '': 'all', array: 'array', barrier: 'barrier', condition: 'condition', dict: 'dict', election: 'election',
  event: 'event', latch: 'latch', list: 'list', lock: 'lock', lock_table: 'locks by key', namespace: 'namespace',
  queue: 'queue', rate_limiter: 'rate limiter', read_write_lock: 'read/write lock', rlock: 'rlock',
  semaphore: 'semaphore', set: 'set', value: 'value',
};
const ORDERS = {'': 'name', newest: 'newest first', bytes: 'largest first', waiters: 'most waiters first'};

/** @param {v1.Inspection | undefined} object */
export const kindBadge = object => badge(KINDS[/** @type {keyof typeof KINDS} */ (kindOf(object))]);

/** @param {v1.Inspection | undefined} queue */
export const boundOf = queue =>
  Number(queue?.parameters?.queue?.maxsize) > 0 ? queue?.parameters?.queue?.maxsize : undefined;

/**
 * Returns links to the folders above a name.
 * @param {string} name
 */
export const breadcrumbs = name => note([link('All objects', 'objects', {}),
  name.split('/').slice(0, -1).map((part, i, parts) =>
    [' › ', link(`${shortened(part, 40)}/`, 'objects', {prefix: `${parts.slice(0, i + 1).join('/')}/`})])]);

/**
 * @param {string} name title of the page
 * @param {string} onlyKind empty to let the user choose
 * @param {string[]} columns headings after the name
 * @param {(listed: v1.ListedObject, cluster: v1.ClusterOverview) => View[]} cellsOf
 * @returns {Page}
 */
const listPage = (name, onlyKind, columns, cellsOf) => async ({api, cluster, parameters}) => {
  const {prefix = '', after = '', sort = 'name', kind = onlyKind} = Object.fromEntries(parameters);
  const page = await api('browse', {prefix, after, sort, kind, ...!kind && sort === 'name' && {folders: 'yes'}});
  const rows = page.objects.map(listed => [objectLink(listed.inspection), ...stateOf(listed.inspection) || !onlyKind
    ? cellsOf(listed, cluster) : columns.map((_, i) => i ? '–' : 'no right to read')]);
  return [
    title(name),
    filter(parameters, search('Names that begin with', 'prefix', parameters),
      !onlyKind && choice('Kind', 'kind', parameters, KINDS), choice('Order', 'sort', parameters, ORDERS)),
    prefix && !onlyKind && breadcrumbs(prefix),
    page.incomplete && banner('warn', 'Incomplete.', 'There are too many names to examine all. Use a longer prefix.'),
    html('div', {class: 'folders'}, page.folders.map(folder =>
      html('a', {class: 'card', href: hashOf('objects', {prefix: folder})},
        folder.slice(prefix.lastIndexOf('/') + 1)))),
    (rows.length > 0 || page.folders.length === 0)
      && table(['Name', ...columns], rows, 'There is no such object to which you have a right.'),
    pager(parameters, page.next),
  ];
};

export const objectsPage = listPage('Objects', '',
  ['Kind', 'State', 'Size', 'Holder', 'Held for', 'Waiters', 'Longest wait'], (listed, cluster) => {
    const state = stateOf(listed.inspection);
    const holders = holdersOf(state);
    /** @type {v1.WaitersInspection[]} */
    const queues = queuesOf(state);
    const waiters = queues.reduce((sum, queue) => sum + Number(queue.total), 0);
    const waits = queues.flatMap(queue => queue.first).map(waiter => Number(waiter.waited_nanos));
    return [kindBadge(listed.inspection),
      listed.value ? code(shortened(listed.value, 40)) : summaryOf(listed.inspection),
      state ? bytes(listed.bytes) : '–',
      holders.length ? [ownerLink(holders[0][0], cluster), holders.length > 1 ? ' and others' : ''] : '–',
      state?.held ? duration(state.held_nanos) : '–',
      waiters ? badge(count(waiters), 'warn') : '–',
      waits.length ? duration(Math.max(...waits)) : '–'];
  });

export const queuesPage = listPage('Queues', 'queue',
  ['Ready', 'Delivered', 'Delayed', 'Dead letters', 'Consumers', 'Waiting to get', 'Size'], listed => {
    const queue = listed.inspection?.queue;
    const counts = [queue?.delivered, queue?.delayed, queue?.dead_letters, queue?.consumers_total, queue?.getters?.total];
    return [gauge(queue?.size ?? '0', boundOf(listed.inspection), count), ...counts.map(each => count(each ?? 0)),
      bytes(listed.bytes)];
  });

export const electionsPage = listPage('Elections', 'election',
  ['Leader', 'Value', 'Leads for', 'Candidates'], ({inspection, value}, cluster) => {
    const election = inspection?.election;
    const leader = election?.holder ? [ownerLink(election.holder, cluster), code(value), duration(election.held_nanos)]
      : [badge(summaryOf(inspection), 'warn'), '–', '–'];
    return [...leader, count(election?.waiters?.total ?? 0)];
  });

/** @param {v1.FeedInspection | undefined} watched */
export const feedLink = watched => [watched?.feed?.prefix && watched.feed.name ? 'names that begin with ' : '',
  link(watched?.feed?.name || 'all names', 'objects', {prefix: watched?.feed?.name})];

/** @type {Page} */
export async function watchesPage({api, cluster, parameters}) {
  const {feeds, next} = await api('watches', Object.fromEntries(parameters));
  return [
    title('Watches'),
    tiles(cluster.nodes.map(node => [`Open on ${node.node}`, node.version ? count(node.watches) : '–'])),
    note('All watches of a name or prefix share one feed. A feed ends unless a client renews it.'),
    table(['Feed', 'User', `Watches on ${cluster.node}`, 'Since revision', 'Ends in'], feeds.map(each =>
      [feedLink(each.inspection), each.user || '–', count(each.watches), count(each.inspection?.since),
        duration(each.inspection?.left_nanos)]), 'There is no feed to which you have a right.'),
    pager(parameters, next),
  ];
}
