// SPDX-License-Identifier: Apache-2.0
// Builds elements and texts. All data becomes text nodes or attributes, never markup.

function fill(element, attributes, children) {
  for (const [name, value] of Object.entries(attributes)) {
    element.setAttribute(name, value);
  }
  element.append(...children.flat(2));
  return element;
}

export const html = (tag, attributes, ...children) => fill(document.createElement(tag), attributes, children);

export const svg = (tag, attributes, ...children) =>
  fill(document.createElementNS('http://www.w3.org/2000/svg', tag), attributes, children);

export const hashOf = (page, parameters) => `#${page}?${new URLSearchParams(parameters)}`;

export const link = (text, page, parameters) => html('a', {href: hashOf(page, parameters)}, text);

export const note = text => html('p', {class: 'faint'}, text);

/** Returns a button that asks the question, and then posts the action. */
export const action = (label, path, parameters, question) =>
  html('button', {'data-action': `${path}?${new URLSearchParams(parameters)}`, 'data-question': question}, label);

export function table(headings, rows, ifEmpty) {
  if (rows.length === 0) {
    return note(ifEmpty);
  }
  return html('div', {class: 'card'}, html('table', {},
    html('thead', {}, html('tr', {}, headings.map(heading => html('th', {scope: 'col'}, heading)))),
    html('tbody', {}, rows.map(row => html('tr', {}, row.map(cell => html('td', {}, cell)))))));
}

export const facts = pairs =>
  html('dl', {class: 'card'}, pairs.map(([name, value]) => [html('dt', {}, name), html('dd', {}, value)]));

export const count = number => Number(number).toLocaleString('en');

export function duration(nanos) {
  const seconds = nanos / 1e9;
  const [size, unit] = [[86400, 'd'], [3600, 'h'], [60, 'min']].find(([each]) => seconds >= 2 * each) ?? [1, 's'];
  return `${(seconds / size).toFixed(seconds < 10 ? 1 : 0)} ${unit}`;
}

export const bytes = number =>
  number >= 2 ** 30 ? `${(number / 2 ** 30).toFixed(1)} GiB` : `${(number / 2 ** 20).toFixed(1)} MiB`;

/** Returns a figure with the latest of up to 60 values, and a line of all. */
export function chart(caption, values) {
  const top = Math.max(1, ...values);
  const points = values.map((value, i) => `${59 * i / Math.max(1, values.length - 1)},${(20 - 20 * value / top).toFixed(2)}`);
  return html('figure', {class: 'card'},
    html('figcaption', {class: 'faint'}, caption),
    html('b', {}, values.length === 0 ? '…' : count(Math.round(values.at(-1)))),
    svg('svg', {viewBox: '0 0 59 20', preserveAspectRatio: 'none', 'aria-hidden': true},
      svg('polyline', {points: points.join(' ')})));
}

/** Draws edges {from, to, label} between vertices on an ellipse. */
export function graph(edges) {
  const names = [...new Set(edges.flatMap(edge => [edge.from, edge.to]))];
  const place = name => {
    const angle = Math.PI + 2 * Math.PI * names.indexOf(name) / names.length;
    return [350 + 200 * Math.cos(angle), 150 + 105 * Math.sin(angle)];
  };
  const arrow = edge => {
    const [[x1, y1], [x2, y2]] = [place(edge.from), place(edge.to)];
    // Each arrow bends to its left, so that two opposite ones do not overlap.
    const [cx, cy] = [(x1 + x2) / 2 + (y2 - y1) / 3, (y1 + y2) / 2 - (x2 - x1) / 3];
    const isLoop = edge.from === edge.to;
    const [tx, ty] = isLoop ? [x1, y1 - 60] : [(x1 + 2 * cx + x2) / 4, (y1 + 2 * cy + y2) / 4 - 6];
    const curve = isLoop ? `c-60,-70 60,-70 0,0` : `Q${cx},${cy} ${x2},${y2}`;
    return [svg('path', {d: `M${x1},${y1} ${curve}`, 'marker-end': 'url(#head)'}), svg('text', {x: tx, y: ty}, edge.label)];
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
