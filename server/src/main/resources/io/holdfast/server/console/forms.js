// SPDX-License-Identifier: Apache-2.0
// @ts-check
// Filters, and the dialog that confirms an action. A refresh keeps the text that the user has typed.
import {html} from './elements.js';
import {render} from './preact.js';
import {hashWith} from './widgets.js';

/** @typedef {SubmitEvent & {currentTarget: HTMLFormElement}} Submission */

/**
 * Sends an action. Returns the reason of its failure, or an empty string.
 * @type {(label: string, path: string, form: URLSearchParams) => Promise<string>}
 */
let post;

/** @param {typeof post} sender */
export function postActionsWith(sender) {
  post = sender;
}

/** @type {(label: string, control: View) => View} */
const labelled = (label, control) => html('label', {}, html('span', {}, label), control);

/** @type {(label: string, name: string, parameters: URLSearchParams) => View} */
export const search = (label, name, parameters) =>
  labelled(label, html('input', {id: name, name, type: 'search', defaultValue: parameters.get(name) ?? ''}));

/** @type {(label: string, name: string, parameters: URLSearchParams, texts: Record<string, string>) => View} */
export const choice = (label, name, parameters, texts) => labelled(label, html('select', {id: name, name},
  Object.entries(texts).map(([value, text]) =>
    html('option', {value, defaultSelected: value === (parameters.get(name) ?? '')}, text))));

/** @type {(label: string, name: string, rows: number, text?: string) => View} */
export const editor = (label, name, rows, text = '') =>
  labelled(label, html('textarea', {name, rows, defaultValue: text, required: true, spellcheck: false}));

/** @param {Submission} event */
function submitted(event) {
  event.preventDefault();
  return Object.fromEntries([...new FormData(event.currentTarget)].map(([name, value]) => [name, String(value)]));
}

/** @type {(parameters: URLSearchParams, ...fields: View[]) => View} */
export function filter(parameters, ...fields) {
  /** @param {Submission} event */
  const onSubmit = event => location.assign(hashWith(parameters, submitted(event)));
  return html('form', {key: 'filter', class: 'row', role: 'search', onSubmit}, fields, html('button', {}, 'Show'));
}

/**
 * Returns a button that asks the question, and then posts the parameters and the fields. A refresh does not change an
 * open dialog, so the action concerns the state that the user has seen.
 * @type {(label: string, path: string, parameters: Record<string, string>, question: string, fields?: View[]) => View}
 */
export function action(label, path, parameters, question, fields = []) {
  const dialog = /** @type {HTMLDialogElement} */ (document.getElementById('confirm'));
  /** @type {(isSending: boolean, failure: string) => void} */
  const draw = (isSending, failure) => render(html('form', {onSubmit},
    html('p', {id: 'question'}, question),
    fields,
    html('p', {class: 'bad', role: 'alert'}, failure),
    html('div', {},
      html('button', {type: 'button', onClick: () => dialog.close()}, 'Cancel'),
      html('button', {class: fields.length ? 'primary' : 'danger', disabled: isSending},
        fields.length ? 'Save' : label))), dialog);

  /** @param {Submission} event */
  async function onSubmit(event) {
    const form = event.currentTarget;
    const sent = post(label, path, new URLSearchParams({...parameters, ...submitted(event)}));
    draw(true, '');
    const failure = await sent;
    if (!form.isConnected) {
      return; // the dialog belongs to another action by now
    }
    if (failure && fields.length) {
      draw(false, failure);
      form.querySelector('textarea')?.focus();
    } else {
      dialog.close();
    }
  }

  function onClick() {
    render(null, dialog);
    draw(false, '');
    dialog.showModal();
  }
  return html('button', {onClick}, label);
}
