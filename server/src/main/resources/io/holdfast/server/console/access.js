// SPDX-License-Identifier: Apache-2.0
// @ts-check
// The page of users, roles, tokens and quotas.
import {bytes, count, html, link, note, table} from './elements.js';
import {heading, title} from './pages.js';
import {badge, banner, code, gauge, refusal} from './widgets.js';

/** @param {v1.Grant} grant */
const grantOf = ({right, name, prefix}) => html('div', {}, badge(right.replace('RIGHT_', '').toLowerCase()), ' ',
  prefix && !name ? 'all names' : [prefix ? 'names that begin with ' : '', code(name)]);

/** @param {v1.AccessRules} rules */
const rulesOf = ({enabled, users, roles, tokens}) => [
  !enabled && banner('warn', 'Authentication is disabled.', 'Each caller may do everything.'),
  heading('Users'),
  table(['User', 'Roles', 'Password', 'Certificates'], users.map(user =>
    [user.name, user.name === 'root' ? badge('all rights') : user.roles.join(', ') || '–',
      user.password_hash ? 'set' : '–', user.certificates.join(', ') || '–']), 'There is no user.'),
  heading('Roles'),
  table(['Role', 'Rights'], roles.map(role => [role.name, role.grants.map(grantOf)]), 'There is no role.'),
  heading('Tokens'),
  table(['Token', 'User', 'Description', 'Expires'], tokens.map(token =>
    [token.id, token.user, token.description || '–',
      `${new Date(Number(token.expires_millis)).toISOString().slice(0, 16).replace('T', ' ')} UTC`]),
  'There is no token.'),
];

/** @param {v1.UsageReport} report */
const usageOf = ({prefixes, truncated}) => [
  table(['Prefix', 'Objects', 'Size'], [...prefixes].sort((a, b) => Number(!a.quota) - Number(!b.quota)).map(each => [
    [link(each.prefix || 'all names', 'objects', {prefix: each.prefix}), each.counting ? ' (still counting)' : ''],
    gauge(each.objects, each.quota?.objects, count), gauge(each.bytes, each.quota?.bytes, bytes),
  ]), 'There is no prefix to which you have a right.'),
  truncated && note('There are too many prefixes to show all.'),
];

/** @type {Page} */
export const accessPage = async ({api, cluster}) => [
  title('Access and quotas'),
  cluster.admin ? rulesOf(await api('access')) : note("Users and roles need the right 'admin'."),
  heading('Usage and quotas'),
  await api('usage').then(usageOf, refusal),
];
