/**
 * Asks a user whom Tocsin cannot place for which team they acknowledge a cause. It is loaded when a cause is acknowledged.
 * @module
 */
import { html } from '../lib/lit-html.js';
import { get } from '../api.js';
import { dialogButtons, showDialog } from '../ui.js';

/** A member that is slow must not hold up the acknowledgement for long. */
const TIMEOUT_MS = 3_000;

/**
 * The keys to add to an acknowledgement. There are none if it needs no question, or is meant for all teams.
 * @param {string[]} ids of the alerts
 * @param {string} name of the user
 * @returns {Promise<{for_team?: string}|null>} null if the user cancels
 */
export async function chooseTeam(ids, name) {
  /** @type {{causes: {alert_id: string, teams: string[]}[]}} */
  const { causes } = await get(`/api/v1/team-choices?name=${encodeURIComponent(name)}`, TIMEOUT_MS);
  const teams = [...new Set(causes.filter((cause) => ids.includes(cause.alert_id)).flatMap((cause) => cause.teams))].sort();
  if (!teams.length) return {};
  const form = await showDialog('For which team?', html`
    <p>Tocsin cannot tell the team of ${name}. The escalation stops only for the team that you choose.</p>
    <label class="field">Team<select name="team" required autofocus>
      <option value="">Choose…</option>
      ${teams.map((team, index) => html`<option value=${index}>${team}</option>`)}
      <option value="all">All teams</option></select></label>
    ${dialogButtons('Acknowledge')}`);
  if (!form) return null;
  return form.get('team') === 'all' ? {} : { for_team: teams[Number(form.get('team'))] };
}
