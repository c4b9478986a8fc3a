// SPDX-License-Identifier: Apache-2.0
// @ts-check
// The page of one object.
import {boundOf, breadcrumbs, feedLink, kindBadge} from './browse.js';
import {chart} from './chart.js';
import {contentsOf, valueOf} from './contents.js';
import {count, duration, facts, html, link, table} from './elements.js';
import {action, filter, search} from './forms.js';
import {heading, holdersOf, leaseOf, objectLink, onLeader, ownerLink, queuesOf, stateOf, summaryOf, title} from './pages.js';
import {pager, perSecond, tiles} from './widgets.js';

const QUEUE_SAMPLES = 300;

/**
 * Samples of the queue that was shown last. Nodes keep no history of single objects.
 * @type {{id: string, time: number, ready: number, delivered: number, added: number?, removed: number?}[]}
 */
let samples = [];

/** @param {v1.Inspection} object */
const nameOf = object => object.name || `object ${object.object}`;

/** @type {(context: ObjectContext, name: string, id: string, token: string) => View} */
const tokenOf = ({cluster, object, rights}, name, id, token) => [`${token} `, rights.manage ? onLeader(cluster,
  action(object.election ? 'Depose' : 'Force release', 'force-release', {id, 'fencing-token': token},
    `Release ${name} by force? Its holder may continue to work. Only fencing tokens protect against that.`)) : ''];

/** @type {(id: string, queue: v1.QueueInspection, trend: v1.QueueTrend | undefined) => View} */
function queueCharts(id, queue, trend) {
  const rates = trend?.window_millis === '0' ? undefined : trend;
  samples = [...samples.filter(sample => sample.id === id).slice(1 - QUEUE_SAMPLES), {
    id, time: Date.now() / 1000, ready: Number(queue.size), delivered: Number(queue.delivered),
    added: rates?.added_per_second ?? null, removed: rates?.removed_per_second ?? null}];
  const times = samples.map(sample => sample.time);
  /** @param {'ready' | 'delivered' | 'added' | 'removed'} field */
  const line = field => samples.map(sample => sample[field]);
  return html('div', {class: 'charts'},
    chart('Items', {times, format: count, values: {ready: line('ready'), delivered: line('delivered')}}),
    chart('Rates', {times, format: perSecond, values: {in: line('added'), out: line('removed')}}));
}

/** @type {(context: ObjectContext, queue: v1.QueueInspection) => Promise<View>} */
async function queueOf({api, object}, queue) {
  const {trend, oldest, oldest_min_age_millis: age, dead_letter: dead} = await api('queue', {id: object.object});
  const {max_deliveries: limit, dead_letter: deadId} = object.parameters?.queue ?? {};
  const fate = dead ? ['moves to ', objectLink(dead), ` (${count(dead.queue?.size)} ready)`]
    : deadId === '0' ? 'is dropped' : `moves to object ${deadId}`;
  return html('section', {key: 'queue'},
    tiles([['Ready', count(queue.size)], ['Bound', boundOf(object) ? count(boundOf(object)) : 'none'],
      ['Delivered', count(queue.delivered)], ['Delayed', count(queue.delayed ?? 0)],
      ['Dead letters', count(queue.dead_letters ?? 0)], ['Consumers', count(queue.consumers_total)]]),
    queueCharts(object.object, queue, trend),
    facts([
      ['Oldest item', oldest ? [valueOf(oldest), `, at least ${duration(1e6 * Number(age))} old`] : '–'],
      ['Next delayed', queue.next_due_nanos ? `due in ${duration(queue.next_due_nanos)}` : '–'],
      ['Deliveries', limit ? [`at most ${count(limit)}; then an item `, fate] : 'no limit'],
    ]));
}

/** @param {v1.Inspection} object */
function limiterOf({parameters, rate_limiter: state}) {
  const rate = parameters?.rate_limiter;
  if (!rate || !state) {
    return null;
  }
  const nanos = Number(rate.period_nanos);
  const [unit, size] = Object.entries({d: 864e11, h: 36e11, min: 6e10, s: 1e9, ms: 1e6})
    .find(([, each]) => nanos % each === 0) ?? ['ns', 1];
  return tiles([['Rate', `${count(rate.permits)} in ${count(nanos / size)} ${unit}`], ['Burst', count(rate.burst)],
    ['Stored keys', count(state.keys)]]);
}

/** @param {ObjectContext} context */
async function keysOf(context) {
  const {api, cluster, parameters, object} = context;
  const {keys, next} = await api('lock-keys', Object.fromEntries(parameters));
  return html('section', {key: 'keys'},
    heading('Keys'),
    filter(parameters, search('Keys that begin with', 'prefix', parameters)),
    table(['Key', 'Holder', 'State', 'Waiters', 'Fencing token'], keys.map(({key, lock, state}) => [
      link(key, 'object', {id: object.object, key}), state?.holder ? ownerLink(state.holder, cluster) : '–',
      state?.held ? `held for ${duration(state.held_nanos)}${leaseOf(state)}` : 'closed (lock delay)',
      count(state?.waiters?.total ?? 0), state?.held ? tokenOf(context, `the key ${key}`, lock, state.token) : '–',
    ]), 'No such key is in use.'),
    pager(parameters, next));
}

/** @type {(context: ObjectContext, state: object | undefined) => View} */
function partiesOf({cluster, object}, state) {
  /** @type {(v1.WaitersInspection & {awaited: string})[]} */
  const queues = queuesOf(state);
  const waiters = queues.flatMap(queue => queue.first.map(({owner, waited_nanos: waited}) =>
    [ownerLink(owner, cluster), owner?.host, queue.awaited, duration(waited)]));
  const total = queues.reduce((sum, queue) => sum + Number(queue.total), 0);
  const holders = holdersOf(state).map(([owner, holds]) => [ownerLink(owner, cluster), owner.host, holds]);
  return [
    holders.length > 0 && [heading(object.queue ? 'Consumers' : object.election ? 'Leader' : 'Holders'),
      table(['Session', 'Host', 'Holds'], holders, '')],
    queues.length > 0 && [
      heading([object.election ? 'Candidates' : 'Waiters',
        total > waiters.length && `: the first ${waiters.length} of ${count(total)}`]),
      table(['Session', 'Host', 'Waits for', 'Since'], waiters, 'No command waits.')],
  ];
}

/** @type {Page} */
export async function objectPage(page) {
  const {api, cluster, parameters} = page;
  const {id = '', key} = Object.fromEntries(parameters);
  const [object, rights] = await Promise.all([api('object', {id, ...key && {key}}), api('rights', {id})]);
  const context = {...page, object, rights};
  const {queue, read_write_lock: shared} = object;
  const keyed = key ? object.lock_table?.keys[0] : undefined;
  const name = key ? `${nameOf(object)}[${key}]` : nameOf(object);
  const grant = [keyed?.state, object.lock, object.election, shared?.writer, shared?.readers[0]].find(each => each?.held);
  const summary = key ? summaryOf({kind: 'KIND_LOCK', lock: keyed?.state ?? {}}) : summaryOf(object);
  return [
    breadcrumbs(object.name),
    html('div', {class: 'bar'}, title([name, ' ', kindBadge(object)]),
      queue && rights.write && onLeader(cluster, html('div', {class: 'row'},
        object.parameters?.queue?.dead_letter !== '0' && action('Redrive', 'redrive', {id},
          `Move the dead letters of ${name} back to it, until it is full?`),
        action('Purge', 'purge', {id},
          `Remove all ready and delayed items of ${name}? This cannot be undone. Delivered items stay.`)))),
    facts([
      ['State', queue ? queue.state.toLowerCase() : summary],
      key ? ['Table', objectLink(object)] : ['Id', id],
      object.ttl_nanos && ['Time to live', duration(object.ttl_nanos)],
      grant && ['Fencing token', tokenOf(context, name, keyed?.lock ?? id, grant.token)],
      ...object.feeds.map(feed => ['Watched as', feedLink(feed)]),
    ].filter(Boolean)),
    await Promise.all([
      queue && queueOf(context, queue),
      limiterOf(object),
      object.lock_table && !key ? keysOf(context) : partiesOf(context, key ? keyed?.state : stateOf(object)),
      contentsOf(context)]),
  ];
}
