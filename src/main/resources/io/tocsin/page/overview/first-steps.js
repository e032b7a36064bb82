/**
 * How to begin, for a Tocsin that watches no other machine or notifies nobody yet.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';

/**
 * @param {string} text
 * @param {string} words the arguments of the command
 */
function step(text, words) {
  return html`<p>${text}</p><pre><code>./tocsin add ${words}</code></pre>`;
}

/**
 * The commands that are still to be run; nothing once Tocsin watches more than its own host and has a receiver.
 * @param {number} watched how many sites, servers and jobs there are
 * @param {{type: string}[]} receivers none while they are unknown
 */
export function firstSteps(watched, receivers) {
  const steps = [
    watched <= 1 && step('Name your servers and sites. Tocsin finds their exporters.', 'web-1 db-1 https://shop.example.org'),
    receivers.length > 0 && receivers.every(({ type }) => type === 'log')
      && step('Connect your phone or chat. So far, alerts reach only the log.', 'ntfy https://ntfy.sh/YOUR-TOPIC'),
  ].filter(Boolean);
  return steps.length ? html`<div class="panel first-steps runbook"><p><b>To begin, open a terminal in Tocsin's folder.</b></p>${steps}</div>` : nothing;
}
