// SPDX-License-Identifier: Apache-2.0
// Signs in, shows the page that the URL names, refreshes it, and says when its data is old.
import {accessPage} from './access.js';
import {electionsPage, objectsPage, queuesPage, watchesPage} from './browse.js';
import {duration, html} from './elements.js';
import {postActionsWith} from './forms.js';
import {objectPage} from './object.js';
import {chartsPage, overviewPage} from './overview.js';
import {clusterPage, deadlocksPage, sessionPage, sessionsPage} from './pages.js';
import {Fragment, render} from './preact.js';

const PAGES = new Map(Object.entries({
  overview: overviewPage, cluster: clusterPage, rates: chartsPage, objects: objectsPage, object: objectPage,
  queues: queuesPage, elections: electionsPage, watches: watchesPage, sessions: sessionsPage, session: sessionPage,
  deadlocks: deadlocksPage, access: accessPage,
}));
const REFRESH_MILLIS = 2000;
const SLOWEST_REFRESH_MILLIS = 10000;
const OLD_MILLIS = 5000;
const TIMEOUT_MILLIS = 60000;
const byId = id => document.getElementById(id);

/** The credentials stay in this variable. A cookie or the browser's storage would outlast the page. */
let authorization = '';
let timer;
let showing = 0;
let shownAt;

async function api(path, query, form) {
  const headers = {'Holdfast-Confirm': 'yes', ...authorization ? {Authorization: authorization} : {}};
  const response = await fetch(`api/v1/${path}${query ? `?${new URLSearchParams(query)}` : ''}`,
    {method: form ? 'POST' : 'GET', body: form, headers, signal: AbortSignal.timeout(TIMEOUT_MILLIS)})
    .catch(() => Promise.reject(new Error('The node does not respond.')));
  const isJson = response.headers.get('Content-Type') === 'application/json';
  const body = isJson ? await response.json() : {detail: await response.text()};
  if (!response.ok) {
    throw Object.assign(new Error(body.detail), {status: response.status});
  }
  return body;
}

function draw(elements) {
  shownAt = elements && new Date().toLocaleTimeString('en-GB');
  render(elements && html(Fragment, {}, elements), byId('page'));
}

const withAge = problem => shownAt ? `${problem} This page is out of date: it shows the state of ${shownAt}.` : problem;

function stalenessOf({node, findings, age_millis: age}) {
  const state = age === undefined ? `${node} has not caught up since it started` : `the state of ${node} is up to ${duration(1e6 * age)} old`;
  const hasLeader = !findings.some(finding => finding.type === 'NO_LEADER');
  return hasLeader && age < OLD_MILLIS ? '' : `${hasLeader ? '' : 'There is no leader. '}This page may be out of date: ${state}.`;
}

function route() {
  const [name, query] = location.hash.slice(1).split('?');
  return {name: PAGES.has(name) ? name : 'overview', parameters: new URLSearchParams(query)};
}

function askForCredentials(problem) {
  byId('problem').textContent = authorization ? problem : '';
  authorization = '';
  byId('identity').textContent = byId('stale').textContent = '';
  byId('confirm').close();
  byId('sign-out').hidden = true;
  byId('sign-in').hidden = false;
  draw(null);
  byId('user').focus();
}

async function load({name, parameters}) {
  const cluster = await api('cluster');
  byId('sign-in').hidden = true;
  byId('sign-out').hidden = !authorization;
  byId('stale').textContent = stalenessOf(cluster);
  byId('identity').textContent = cluster.user ? `${cluster.user} on ${cluster.node}` : cluster.node;
  return PAGES.get(name)({api, cluster, parameters});
}

async function show() {
  clearTimeout(timer);
  const turn = ++showing;
  const began = performance.now();
  timer = setTimeout(() => byId('problem').textContent = withAge('The node is slow to respond.'), OLD_MILLIS);
  const [elements, failure] = await load(route()).then(loaded => [loaded], error => [null, error]);
  if (turn !== showing) {
    return; // the user has moved on
  }
  clearTimeout(timer);
  if (failure?.status === 401) {
    askForCredentials(failure.message);
    return;
  }
  if (!failure || failure.status === 403 || failure.status === 404) {
    draw(elements); // after other failures, the last state is better than none
  }
  byId('problem').textContent = failure ? withAge(failure.message) : '';
  // A page that examines many objects must not keep the node busy.
  timer = setTimeout(show, Math.min(SLOWEST_REFRESH_MILLIS, Math.max(REFRESH_MILLIS, 5 * (performance.now() - began))));
}

function navigate() {
  const {name} = route();
  document.title = `Holdfast: ${name}`;
  byId('notice').textContent = byId('problem').textContent = '';
  byId('confirm').close();
  draw(null);
  for (const entry of document.querySelectorAll('nav a')) {
    entry.ariaCurrent = entry.hash.startsWith(`#${name}`) ? 'page' : null;
  }
  show();
}

postActionsWith(async (label, path, form) => {
  byId('notice').textContent = '';
  const {reply, failure} = await api(path, null, form).then(reply => ({reply}), failure => ({failure}));
  const redriven = reply?.queue?.redriven;
  const done = !redriven ? 'done.'
    : `${redriven.moved} moved.${redriven.next ? ' More may be left: repeat it, or run holdfast queue redrive.' : ''}`;
  const outcome = !failure ? `${label}: ${done}` : failure.status ? `${label} failed: ${failure.message}`
    : `${label}: the node does not respond, so the outcome is unknown.`;
  byId('notice').className = failure ? 'alert bad' : 'alert good';
  byId('notice').textContent = outcome;
  show();
  return failure ? outcome : '';
});
byId('sign-out').addEventListener('click', () => location.reload());
byId('sign-in').addEventListener('submit', event => {
  event.preventDefault();
  const [user, secret] = [byId('user').value, byId('secret').value];
  const utf8 = String.fromCharCode(...new TextEncoder().encode(`${user}:${secret}`));
  authorization = user ? `Basic ${btoa(utf8)}` : `Bearer ${encodeURIComponent(secret.trim())}`;
  byId('secret').value = '';
  show();
});
addEventListener('hashchange', navigate);
navigate();
