// SPDX-License-Identifier: Apache-2.0
// Builds elements and texts. All data becomes text nodes or attributes, never markup.
import {h} from './preact.js';

/** Cells with more characters may wrap. */
const SHORT_CELL = 24;

/** Shows the characters that would be invisible, or would reverse the text around them. */
const printable = text => text.replace(/[\p{Cc}\u2028-\u202E\u2066-\u2069]/gu,
  found => `\\u${found.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`);

export const html = (tag, attributes, ...children) =>
  h(tag, attributes, children.flat(Infinity).map(child => typeof child === 'string' ? printable(child) : child));

export const svg = html;

const textIn = view => Array.isArray(view) ? view.map(textIn).join('') : view?.props ? textIn(view.props.children) : `${view ?? ''}`;

export const shortened = (text, length) => [...text].length > length ? `${[...text].slice(0, length - 1).join('')}…` : text;

export const hashOf = (page, parameters) => `#${page}?${new URLSearchParams(parameters)}`;

export const link = (text, page, parameters) => html('a', {href: hashOf(page, parameters)}, text);

export const note = text => html('p', {class: 'faint'}, text);

function cellOf(content, label) {
  const text = textIn(content);
  const style = text.length > SHORT_CELL ? 'long' : text === '' || text === '–' ? 'blank' : null;
  return html('td', {class: style, 'data-label': label}, html('div', {}, content));
}

export function table(headings, rows, ifEmpty) {
  if (rows.length === 0) {
    return html('p', {class: 'card empty faint'}, ifEmpty);
  }
  return html('div', {class: 'card'}, html('table', {},
    html('thead', {}, html('tr', {}, headings.map(heading => html('th', {scope: 'col'}, heading)))),
    html('tbody', {}, rows.map(row => html('tr', {}, row.map((cell, i) => cellOf(cell, headings[i])))))));
}

export const facts = pairs =>
  html('dl', {class: 'card'}, pairs.map(([name, value]) => [html('dt', {}, name), html('dd', {}, value)]));

export const count = number => Number(number).toLocaleString('en');

export function duration(nanos) {
  const seconds = nanos / 1e9;
  const [size, unit] = [[86400, 'd'], [3600, 'h'], [60, 'min']].find(([each]) => seconds >= 2 * each) ?? [1, 's'];
  return `${(seconds / size).toFixed(seconds < 10 ? 1 : 0)} ${unit}`;
}

export function bytes(number) {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, number)) / 10));
  return `${Number((number / 1024 ** power).toFixed(1))} ${['B', 'KiB', 'MiB', 'GiB', 'TiB'][power]}`;
}

/** Draws edges {from, to, label} between vertices on an ellipse. */
export function graph(edges) {
  const names = [...new Set(edges.flatMap(edge => [edge.from, edge.to]))];
  const place = name => {
    const angle = Math.PI + 2 * Math.PI * names.indexOf(name) / names.length;
    return [350 + 200 * Math.cos(angle), 150 + 105 * Math.sin(angle)];
  };
  const arrow = edge => {
    const parallel = edges.filter(each => each.from === edge.from && each.to === edge.to);
    if (edge !== parallel[0]) {
      return [];
    }
    const label = shortened(edge.label, 32) + (parallel.length > 1 ? ` and ${parallel.length - 1} more` : '');
    const [[x1, y1], [x2, y2]] = [place(edge.from), place(edge.to)];
    // Each arrow bends to its left, so that two opposite ones do not overlap.
    const [cx, cy] = [(x1 + x2) / 2 + (y2 - y1) / 3, (y1 + y2) / 2 - (x2 - x1) / 3];
    const isLoop = edge.from === edge.to;
    const [tx, ty] = isLoop ? [x1, y1 - 60] : [(x1 + 2 * cx + x2) / 4, (y1 + 2 * cy + y2) / 4 - 6];
    const curve = isLoop ? `c-60,-70 60,-70 0,0` : `Q${cx},${cy} ${x2},${y2}`;
    return [svg('path', {d: `M${x1},${y1} ${curve}`, 'marker-end': 'url(#head)'}), svg('text', {x: tx, y: ty}, label)];
  };
  const vertex = name => {
    const [x, y] = place(name);
    return [svg('circle', {cx: x, cy: y, r: 6}), svg('text', {x: x + (x - 350) / 4, y: y < 149 ? y - 16 : y + 26}, name)];
  };
  return html('div', {class: 'card'},
    svg('svg', {class: 'graph', viewBox: '0 0 700 300', role: 'img', 'aria-label': 'Wait-for graph; the table has the same waits'},
      svg('marker', {id: 'head', markerWidth: 8, markerHeight: 8, refX: 13, refY: 4, orient: 'auto'},
        svg('path', {d: 'M0,0L8,4L0,8z'})),
      edges.map(arrow), names.map(vertex)));
}
