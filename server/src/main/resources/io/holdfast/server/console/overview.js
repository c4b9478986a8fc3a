// SPDX-License-Identifier: Apache-2.0
// @ts-check
// The first page, which says whether anything is wrong, and the charts of a node.
import {chart} from './chart.js';
import {bytes, count, duration, html, link, note, table} from './elements.js';
import {heading, leaderOf, leads, objectLink, onLeader, ownerLink, title} from './pages.js';
import {banner, perSecond, refusal, rounded, tiles} from './widgets.js';

const HOUR_MILLIS = 3_600_000;
const POWERS_OF_TWO = Array.from({length: 50}, (_, power) => 2 ** power);

/**
 * Headline of each problem, and the page with its details.
 * @type {Record<v1.Finding['type'], [string, string]>}
 */
const FINDINGS = {
  TYPE_UNSPECIFIED: ['Problem', 'cluster'],
  NO_LEADER: ['No leader', 'cluster'],
  NODE_DOWN: ['Node down', 'cluster'],
  NODE_NOT_READY: ['Node not ready', 'cluster'],
  NODE_LAGGING: ['Node lags', 'cluster'],
  NODE_STALLED: ['Node stuck', 'cluster'],
  DISK_LOW: ['Low disk', 'cluster'],
  CERTIFICATE_EXPIRING: ['Certificate', 'cluster'],
  DEADLOCK: ['Deadlock', 'deadlocks'],
  QUOTA_NEARLY_USED: ['Quota', 'access'],
};

/** @type {v1.NodeSample[]} */
let samples = [];

/** @param {Context} context */
async function loadSamples({api}) {
  const known = samples;
  const all = [...known, ...(await api('series', {after: known.at(-1)?.time_millis ?? '0'})).samples];
  samples = all.filter(sample => Number(all.at(-1)?.time_millis) - Number(sample.time_millis) <= HOUR_MILLIS);
}

/** @type {(caption: string, format: (value: number) => string, fields: Record<string, keyof v1.NodeSample>) => View} */
const chartOf = (caption, format, fields) => chart(caption, {
  format,
  steps: format === bytes || format === count ? POWERS_OF_TWO : undefined,
  times: samples.map(sample => Number(sample.time_millis) / 1000),
  values: Object.fromEntries(Object.entries(fields).map(([label, field]) =>
    [label, samples.map(sample => sample[field] === undefined ? null : Number(sample[field]))])),
});

/** @param {number} time */
const millis = time => time < 1000 ? `${rounded(time)} ms` : `${rounded(time / 1000)} s`;

const requestCharts = () => [
  chartOf('Requests', perSecond, {commands: 'commands_per_second', queries: 'queries_per_second'}),
  chartOf('Latency, including waits', millis, {median: 'request_p50_millis', p99: 'request_p99_millis'}),
];

const replicaCharts = () => [
  chartOf('Applied changes', perSecond, {revisions: 'revisions_per_second'}),
  chartOf('Latency of the disk', millis, {'p99 of a sync': 'sync_p99_millis'}),
];

/** @type {Page} */
export async function chartsPage(context) {
  const {cluster} = context;
  await loadSamples(context);
  return [
    title(`Charts of ${cluster.node}`),
    note(['Up to the last hour. ', onLeader(cluster, null, 'The chart of requests')]),
    html('div', {class: 'charts'}, leads(cluster) && requestCharts(), replicaCharts(),
      chartOf('Data folder', bytes, {used: 'disk_used_bytes'}),
      chartOf('Free disk space', bytes, {free: 'disk_free_bytes'}),
      chartOf('Sessions', count, {open: 'sessions'})),
  ];
}

/** @param {v1.Finding[]} findings */
const bannersOf = findings => [...findings].sort((a, b) => Number(b.critical) - Number(a.critical)).map(finding => {
  const [headline, page] = FINDINGS[finding.type];
  return banner(finding.critical ? 'bad' : 'warn', `${headline}.`, finding.detail, ' ', link('Details', page, {}));
});

/** @type {(cluster: v1.ClusterOverview, problems: v1.ObjectProblems) => View} */
function verdict(cluster, {findings, incomplete}) {
  const all = [...cluster.findings, ...findings];
  const limit = cluster.admin ? '' : ' The check covers only the objects to which you have a right.';
  return [
    all.length ? bannersOf(all) : banner('good', 'No problem found.', 'The cluster has a leader.', limit),
    incomplete && note('There are too many locks, queues or waits to examine all.'),
  ];
}

/** @type {(cluster: v1.ClusterOverview, problems: v1.ObjectProblems) => View} */
const suspects = (cluster, problems) => [
  heading('Locks held longest'),
  table(['Lock', 'Holder', 'Held for', 'Waiters'], problems.longest_locks.map(({object, key, state}) => [
    key ? link(`${object?.name}[${key}]`, 'object', {id: object?.object, key}) : objectLink(object),
    state?.holder ? ownerLink(state.holder, cluster) : '–', duration(state?.held_nanos),
    count(state?.waiters?.total ?? 0)]), 'No lock is held.'),
  heading('Queues that grow'),
  table(['Queue', 'Items', 'Growth', 'In', 'Out'], problems.growing_queues.map(queue => [
    objectLink(queue.object), count(queue.size),
    `+${count(queue.growth)} in ${duration(1e6 * Number(queue.window_millis))}`,
    perSecond(queue.added_per_second), perSecond(queue.removed_per_second)]), 'No growth was measured.'),
];

/** @type {Page} */
export async function overviewPage(context) {
  const {api, cluster} = context;
  const [[banners, tables]] = await Promise.all([
    api('problems').then(problems => [verdict(cluster, problems), suspects(cluster, problems)],
      failure => [bannersOf(cluster.findings), refusal(failure)]),
    loadSamples(context)]);
  const own = cluster.nodes.find(node => node.node === cluster.node);
  const responding = cluster.nodes.filter(node => node.version);
  const hasLeader = !cluster.findings.some(finding => finding.type === 'NO_LEADER');
  return [
    title(`Overview of ${own?.cluster}`),
    html('div', {}, banners),
    tiles([
      ['Leader', hasLeader ? leaderOf(cluster)?.node ?? own?.leader : html('span', {class: 'bad'}, 'none')],
      ['Nodes ready', `${cluster.nodes.filter(node => !node.not_ready).length} of ${cluster.nodes.length}`],
      ['Sessions', count(own?.sessions)],
      ['Watches', count(responding.reduce((sum, node) => sum + Number(node.watches), 0))],
      ['Data folder', bytes(own?.disk_used_bytes)],
      ['Least free disk', bytes(Math.min(...responding.map(node => Number(node.disk_free_bytes))))],
    ]),
    html('div', {class: 'charts'}, leads(cluster) ? requestCharts() : replicaCharts()),
    tables,
  ];
}
