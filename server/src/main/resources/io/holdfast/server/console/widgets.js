// SPDX-License-Identifier: Apache-2.0
// @ts-check
// Small views that several pages share.
import {html} from './elements.js';

/** @typedef {'good' | 'warn' | 'bad' | 'faint'} Tone */

/** @type {(text: string, tone?: Tone) => View} */
export const badge = (text, tone = 'faint') => html('span', {class: `badge ${tone}`}, text);

/** @type {(tone: Tone, headline: string, ...detail: View[]) => View} */
export const banner = (tone, headline, ...detail) =>
  html('p', {class: `alert ${tone}`}, html('b', {}, headline), ' ', html('span', {}, detail));

/** @param {string} text */
export const code = text => html('code', {}, text);

/** @param {[string, View][]} figures */
export const tiles = figures => html('dl', {class: 'tiles'},
  figures.map(([name, value]) => html('div', {class: 'card'}, html('dt', {}, name), html('dd', {}, value))));

/** @type {(used: string, limit: string | undefined, format: (amount: string) => string) => View} */
export const gauge = (used, limit, format) => limit === undefined ? format(used) : [
  html('meter', {max: limit, high: 0.9 * Number(limit), value: used}), `${format(used)} of ${format(limit)}`];

/** @param {number} number */
export const rounded = number => number.toLocaleString('en', number < 1 ? {maximumFractionDigits: 2} : {maximumSignificantDigits: 3});

/** @param {number} rate */
export const perSecond = rate => `${rounded(rate)}/s`;

/**
 * Returns the link to the first page of this view, with other parameters. An empty value removes one.
 * @type {(parameters: URLSearchParams, changes: Record<string, string>) => string}
 */
export function hashWith(parameters, changes) {
  const changed = Object.entries({...Object.fromEntries(parameters), after: '', ...changes});
  return `${location.hash.split('?')[0]}?${new URLSearchParams(changed.filter(([, value]) => value))}`;
}

/** @type {(parameters: URLSearchParams, next: string) => View} */
export const pager = (parameters, next) => html('p', {class: 'row'},
  parameters.get('after') ? html('a', {href: hashWith(parameters, {})}, 'First page') : null,
  next ? html('a', {href: hashWith(parameters, {after: next})}, 'Next page') : null);

/**
 * Shows a refusal in the place of one part of a page. Throws other failures again.
 * @param {Error & {status?: number}} failure
 */
export function refusal(failure) {
  if (![400, 403, 409].includes(failure.status ?? 0)) {
    throw failure;
  }
  return banner('warn', 'Not available.', failure.message);
}
