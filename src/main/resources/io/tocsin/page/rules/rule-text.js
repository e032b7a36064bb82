/**
 * The text of a rule with line numbers and syntax highlighting.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { linkTo } from '../router.js';

/** Texts, comments and keywords of the rule language. */
const TOKENS = /("(?:[^"\\]|\\.)*"|\/\/.*$|\b(?:rule|when|then|end|not|exists|forall|accumulate|over|from|declare|function|return|enabled)\b)/;

/**
 * The text of a rule.
 * @param {string} text
 * @param {number} firstLine the number of its first line in the file
 * @param {Set<number>} matched indexes of the lines to highlight
 */
export function ruleText(text, firstLine, matched = new Set()) {
  const lines = text.split('\n');
  // the functions and rules that follow a rule stand elsewhere, so they get no numbers
  const functions = lines.findIndex((line) => line.startsWith('function ') || line === '// What this rule builds on:');
  return html`<div class="rule-text" tabindex="0" role="region" aria-label="Rule text">${lines.map((line, i) => html`
    <div class=${matched.has(i) ? 'line matched' : 'line'}><span class="number">${matched.has(i) ? '▸ ' : ''}${functions >= 0 && i >= functions ? '' : firstLine + i}</span><code>${highlight(line)}${
      matched.has(i) ? html`<span class="visually-hidden"> (matched)</span>` : nothing}</code></div>`)}</div>`;
}

function highlight(line) {
  // split keeps the tokens, at odd indexes
  return line.split(TOKENS).map((part, i) => {
    if (i % 2 === 0) return part;
    const kind = part.startsWith('"') ? 'string' : part.startsWith('//') ? 'comment' : 'keyword';
    return html`<span class="token-${kind}">${part}</span>`;
  });
}

/** The name of a rule or row as a link, with its place. */
export function ruleLink({ name, file, line }) {
  return html`<span class="small"><a href=${linkTo('rules', name)}>${name}</a> ${file}:${line}</span>`;
}

/** What explains a route: its setting, such as "receivers.ntfy.alerts", or else a link to its row or rule. */
export function routeReason({ setting, rule }) {
  return setting ? html`<span class="small">${setting}</span>` : ruleLink(rule);
}
