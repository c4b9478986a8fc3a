// SPDX-License-Identifier: Apache-2.0
// @ts-check
// One page of the entries of a container, with the actions that change them.
import {count, duration, html, link, shortened, table} from './elements.js';
import {action, choice, editor, filter, search} from './forms.js';
import {heading, kindOf, leads, onLeader} from './pages.js';
import {badge, code, pager, refusal} from './widgets.js';

/**
 * Name of the key for each kind with contents; empty if it has no keys.
 * @type {Record<string, string>}
 */
const KEYS = {
  dict: 'Key', namespace: 'Attribute', list: 'Index', array: 'Index', queue: 'Item', set: '', value: '', election: '',
  rate_limiter: 'Key',
};

/**
 * Lets a user search for a text without its quotes.
 * @param {string} typed
 */
function asJson(typed) {
  try {
    JSON.parse(typed);
    return typed;
  } catch {
    return JSON.stringify(typed);
  }
}

/** @param {v1.ContentEntry} entry */
export const valueOf = entry => [
  entry.reference === '0' ? code(entry.value) : link(entry.value, 'object', {id: entry.reference}),
  entry.cut ? [' ', badge('cut')] : '',
];

/** @type {(object: v1.Inspection, entry: v1.ContentEntry) => string} */
const remarksOf = (object, entry) => [
  entry.left_nanos && `${object.queue ? 'due' : object.rate_limiter ? 'full' : 'expires'} in ${duration(entry.left_nanos)}`,
  entry.session !== '0' && `ends with session ${entry.session}`,
  entry.deliveries && `deliveries: ${count(entry.deliveries)}`,
].filter(Boolean).join(', ');

/** @type {(object: v1.Inspection, entry: v1.ContentEntry) => View} */
function actionsOf(object, {key, value, at, seen, editable, removable}) {
  const place = {id: object.object, at, seen};
  const name = key ? `the entry ${shortened(key, 80)}` : `the value ${shortened(value, 80)}`;
  return [
    editable ? action('Edit', 'set-entry', place, `Change ${name}.`, [editor('Value, as JSON', 'value', 8, value)]) : '',
    removable ? action('Remove', 'remove-entry', place, `Remove ${name}? This cannot be undone.`) : '',
  ];
}

/** @param {v1.Inspection} object */
const addition = object => (object.dict || object.namespace || object.set) && action('Add entry', 'set-entry',
  {id: object.object}, 'Add an entry. A text needs quotes, as in "hello".', object.set
    ? [editor('Value, as JSON', 'key', 4)] : [editor('Key, as JSON', 'key', 1), editor('Value, as JSON', 'value', 6)]);

/** @type {(context: ObjectContext, page: v1.ContentPage) => View} */
function entriesOf({cluster, parameters, object, rights}, {entries, next}) {
  const keyName = KEYS[kindOf(object)];
  /** @type {[unknown, string, (entry: v1.ContentEntry) => View][]} */
  const columns = [
    [keyName, keyName, entry => code(entry.key)],
    [true, object.rate_limiter ? 'Permits' : 'Value', valueOf],
    [entries.some(entry => remarksOf(object, entry)), 'Remarks', entry => remarksOf(object, entry)],
    [rights.write && leads(cluster) && !object.rate_limiter, '', entry => actionsOf(object, entry)],
  ];
  const shown = columns.filter(([isShown]) => isShown);
  return [
    table(shown.map(([, name]) => name), entries.map(entry => shown.map(([, , cell]) => cell(entry))),
      object.rate_limiter ? 'No such key is stored. A key that is not stored has a full bucket.'
        : parameters.get('find') ? 'There is no such entry.' : 'There is no entry.'),
    pager(parameters, next),
  ];
}

/** @param {ObjectContext} context */
export async function contentsOf(context) {
  const {api, cluster, parameters, object, rights} = context;
  if (!(kindOf(object) in KEYS)) {
    return null;
  }
  const {after = '', delayed, find} = Object.fromEntries(parameters);
  const key = object.rate_limiter ? JSON.stringify(find) : asJson(find);
  const query = {id: object.object, after, ...delayed && {delayed}, ...find && {key}};
  const field = object.queue ? choice('Items', 'delayed', parameters, {'': 'ready', yes: 'delayed'})
    : !object.value && !object.election && search(`${KEYS[kindOf(object)] || 'Value'} to find`, 'find', parameters);
  return html('section', {key: 'contents'},
    html('div', {class: 'bar'}, heading(object.queue ? 'Peek' : object.rate_limiter ? 'Keys' : 'Contents'),
      rights.read && rights.write && !object.election && !object.rate_limiter
        && onLeader(cluster, addition(object), 'Edit')),
    field && filter(parameters, field),
    await api('contents', query).then(page => entriesOf(context, page), refusal));
}
