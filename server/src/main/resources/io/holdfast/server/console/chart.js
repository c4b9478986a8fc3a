// SPDX-License-Identifier: Apache-2.0
// @ts-check
// Draws lines over time with uPlot.
import {html} from './elements.js';
import {Component} from './preact.js';
import uPlot from './uplot.js';

/**
 * @typedef {object} Lines
 * @property {number[]} times seconds since 1970, ascending
 * @property {Record<string, (number | null)[]>} values by label, one for each time; null leaves a gap
 * @property {(value: number) => string} format adds the unit
 * @property {number[]} [steps] possible distances of two ticks
 */

const HEIGHT = 170;
const COLOURS = ['--accent', '--warn', '--good', '--bad'];
const DARK = matchMedia('(prefers-color-scheme: dark)');

/** @type {(name: string, alpha?: string) => () => string} */
const colour = (name, alpha = '') => () => getComputedStyle(document.body).getPropertyValue(name).trim() + alpha;

/** @param {number} seconds */
const clock = seconds => new Date(1000 * seconds).toLocaleTimeString('en-GB');

/** @type {(lines: Lines, width: number) => uPlot.Options} */
function optionsOf({values, format, steps}, width) {
  const axis = {stroke: colour('--faint'), grid: {stroke: colour('--line'), width: 1}, ticks: {show: false}};
  /**
   * The legend shows the value under the pointer, or else the latest.
   * @type {(text: (value: number) => string) => uPlot.Series.Value}
   */
  const legend = text => (plot, _, series, index) => {
    const value = plot.data[series]?.[index ?? plot.data[0].length - 1];
    return typeof value === 'number' ? text(value) : '–';
  };
  return {
    width,
    height: HEIGHT,
    cursor: {y: false, drag: {x: false}},
    legend: {markers: {width: 0, fill: (_, series) => `var(${COLOURS[series - 1]})`}},
    scales: {
      x: {range: ({data: [times]}) => {
        const last = times[times.length - 1] ?? Date.now() / 1000;
        return [Math.min(times[0] ?? last, last - 60), last];
      }},
      y: {range: (_, __, top) => [0, 1.15 * top || 1]},
    },
    axes: [
      {...axis, size: 28, gap: 8, space: 80, values: (_, ticks) => ticks.map(clock)},
      {...axis, size: 74, ...steps && {incrs: steps}, values: (_, ticks) => ticks.map(format)},
    ],
    series: [{value: legend(clock)}, ...Object.keys(values).map((label, i) =>
      ({label, width: 2, stroke: colour(COLOURS[i]), fill: colour(COLOURS[i], '18'), value: legend(format)}))],
  };
}

/** @extends {Component<Lines>} */
class Plot extends Component {
  /** @type {uPlot | undefined} */
  plot;
  resizes = new ResizeObserver(([{contentRect: {width}}]) =>
    requestAnimationFrame(() => this.plot?.setSize({width, height: HEIGHT})));
  repaint = () => this.plot?.redraw();

  componentDidMount() {
    const element = /** @type {HTMLElement} */ (this.base);
    this.plot = new uPlot(optionsOf(this.props, element.clientWidth), this.data(), element);
    this.resizes.observe(element);
    DARK.addEventListener('change', this.repaint);
  }

  componentDidUpdate() {
    this.plot?.setData(this.data());
  }

  componentWillUnmount() {
    this.resizes.disconnect();
    DARK.removeEventListener('change', this.repaint);
    this.plot?.destroy();
    this.plot = undefined;
  }

  /** @returns {uPlot.AlignedData} */
  data() {
    return [this.props.times, ...Object.values(this.props.values)];
  }

  render() {
    return html('div', {});
  }
}

/**
 * Returns a figure with up to four lines. Figures with the same caption must have the same labels.
 * @param {string} caption
 * @param {Lines} lines
 */
export const chart = (caption, lines) =>
  html('figure', {class: 'card', key: caption}, html('figcaption', {}, caption), html(Plot, lines));
