// SPDX-License-Identifier: Apache-2.0
// Signs in, shows the page that the URL names, refreshes it, and confirms actions.
import {hashOf} from './elements.js';
import {PAGES} from './pages.js';

const REFRESH_MILLIS = 2000;
const byId = id => document.getElementById(id);

/** The credentials stay in this variable. A cookie or the browser's storage would outlast the page. */
let authorization = '';
let timer;
let showing = 0;

async function api(path, method = 'GET') {
  const headers = {'Holdfast-Confirm': 'yes', ...authorization ? {Authorization: authorization} : {}};
  const response = await fetch(`api/v1/${path}`, {method, headers});
  const isJson = response.headers.get('Content-Type') === 'application/json';
  const body = isJson ? await response.json() : {detail: await response.text()};
  if (!response.ok) {
    throw Object.assign(new Error(body.detail), {status: response.status});
  }
  return body;
}

/** Changes only the nodes that differ, so that a refresh keeps the focus, a selection and the scroll position. */
function patch(parent, wanted) {
  const same = (old, next) => old.nodeType === Node.ELEMENT_NODE && old.cloneNode().isEqualNode(next.cloneNode());
  wanted.forEach((next, i) => {
    const old = parent.childNodes[i];
    if (!old) {
      parent.append(next);
    } else if (same(old, next)) {
      patch(old, [...next.childNodes]);
    } else if (!old.isEqualNode(next)) {
      old.replaceWith(next);
    }
  });
  [...parent.childNodes].slice(wanted.length).forEach(node => node.remove());
}

function route() {
  const [name, query] = location.hash.slice(1).split('?');
  return {name: PAGES.has(name) ? name : 'cluster', parameters: new URLSearchParams(query)};
}

function askForCredentials(problem) {
  byId('problem').textContent = authorization ? problem : '';
  authorization = '';
  byId('identity').textContent = '';
  byId('sign-out').hidden = byId('filter').hidden = true;
  byId('sign-in').hidden = false;
  byId('page').replaceChildren();
  byId('user').focus();
}

async function load({name, parameters}) {
  const cluster = await api('cluster');
  byId('sign-in').hidden = true;
  byId('sign-out').hidden = !authorization;
  byId('filter').hidden = name !== 'objects';
  byId('identity').textContent = cluster.user ? `${cluster.user} on ${cluster.node}` : cluster.node;
  return PAGES.get(name)({api, cluster, parameters});
}

async function show() {
  clearTimeout(timer);
  const turn = ++showing;
  const [elements, failure] = await load(route()).then(loaded => [loaded], error => [[], error]);
  if (turn !== showing) {
    return; // the user has moved on
  }
  if (failure?.status === 401) {
    askForCredentials(failure.message);
    return;
  }
  byId('problem').textContent = !failure ? '' : failure.status ? failure.message : 'The node does not respond.';
  patch(byId('page'), elements);
  timer = setTimeout(show, REFRESH_MILLIS);
}

function navigate() {
  const {name, parameters} = route();
  document.title = `Holdfast: ${name}`;
  byId('notice').textContent = '';
  byId('prefix').value = parameters.get('prefix') ?? '';
  byId('page').replaceChildren();
  for (const entry of document.querySelectorAll('nav a')) {
    entry.ariaCurrent = entry.hash.startsWith(`#${name}`) ? 'page' : null;
  }
  show();
}

/** Copies the action first: a refresh may change the button while the dialog is open. */
function confirmAction(button) {
  const [label, path] = [button.textContent, button.dataset.action];
  byId('question').textContent = button.dataset.question;
  byId('proceed').textContent = label;
  byId('proceed').onclick = async () => {
    byId('confirm').close();
    const failure = await api(path, 'POST').then(() => null, error => error);
    byId('notice').className = failure ? 'bad' : 'good';
    byId('notice').textContent = failure ? `${label} failed: ${failure.message}` : `${label}: done.`;
    show();
  };
  byId('confirm').showModal();
}

byId('page').addEventListener('click', event => {
  if (event.target.dataset.action) {
    confirmAction(event.target);
  }
});
byId('cancel').addEventListener('click', () => byId('confirm').close());
byId('sign-out').addEventListener('click', () => location.reload());
byId('sign-in').addEventListener('submit', event => {
  event.preventDefault();
  const [user, secret] = [byId('user').value, byId('secret').value];
  const utf8 = String.fromCharCode(...new TextEncoder().encode(`${user}:${secret}`));
  authorization = user ? `Basic ${btoa(utf8)}` : `Bearer ${encodeURIComponent(secret.trim())}`;
  byId('secret').value = '';
  show();
});
byId('filter').addEventListener('submit', event => {
  event.preventDefault();
  location.hash = hashOf('objects', {prefix: byId('prefix').value});
});
addEventListener('hashchange', navigate);
navigate();
