/**
 * Small templates that several views share.
 * @module
 */
import { html, render } from './lib/lit-html.js';
import { capitalize } from './format.js';
import { updateQuery } from './router.js';

/** How long an acknowledgement can last, with the texts. */
export const ACK_DURATIONS = [['30m', 'for 30 min'], ['1h', 'for 1 h'], ['2h', 'for 2 h'], ['8h', 'for 8 h'], ['forever', 'until resolved']];

/**
 * Shows a modal dialog with a form.
 * @returns {Promise<FormData|null>} its fields once it is submitted; null if it is cancelled
 */
export function showDialog(title, content) {
  return new Promise((resolve) => {
    const dialog = document.createElement('dialog');
    dialog.className = 'dialog';
    dialog.setAttribute('aria-labelledby', 'dialog-title');
    let fields = null;
    const submit = (event) => {
      fields = new FormData(event.target);
    };
    render(html`<form method="dialog" @submit=${submit}><h2 id="dialog-title">${title}</h2>${content}</form>`, dialog);
    dialog.addEventListener('close', () => {
      dialog.remove();
      resolve(fields);
    });
    document.body.append(dialog);
    dialog.showModal();
  });
}

/** The buttons of a dialog: "Cancel", and the one that submits it. A field with `autofocus` before them takes the focus. */
export function dialogButtons(text) {
  return html`<div class="buttons">
    <button class="button" type="button" @click=${({ target }) => target.closest('dialog').close()}>Cancel</button>
    <button class="button primary" autofocus>${text}</button></div>`;
}

/**
 * Asks before an action that cannot be undone.
 * @param {string} question
 * @param {string} about what it affects
 * @param {string} verb of the button that agrees
 */
export async function confirmed(question, about, verb) {
  return await showDialog(question, html`<p dir="auto">${about}</p>${dialogButtons(verb)}`) !== null;
}

/**
 * A drop-down whose choice goes into the URL.
 * @param {string} name of the query value
 * @param {string} label
 * @param {[string, string][]} options value and text of each
 * @param {string} value the current one
 */
export function selectField(name, label, options, value) {
  return html`<label class="select-field"><span>${label}</span><select name=${name} @change=${(event) => updateQuery({ [name]: event.target.value })}>
    ${options.map(([option, text]) => html`<option value=${option} .selected=${option === value}>${text}</option>`)}</select></label>`;
}

/** A name and its value in a list of properties. */
export function property(name, value) {
  return html`<div><dt>${name}</dt><dd>${value}</dd></div>`;
}

/** What to show instead of a response that has no data: why it failed, or that it is loading. */
export function loadingText({ error }, notFound = null) {
  if (!error) return 'Loading…';
  return error.status === 404 && notFound ? notFound : `${capitalize(error.message)}.`;
}
