/**
 * Push notifications: the switch for this device, the devices of a person with their states, and what another log-in does to this device.
 * @module
 */
import { html, nothing } from '../lib/lit-html.js';
import { canRespond, del, post, session } from '../api.js';
import { capitalize, formatTime } from '../format.js';
import { icon, toneClass } from '../icons.js';
import { cachedGet, invalidate } from '../query-cache.js';
import { requestRender } from '../render.js';
import { serverNow } from '../server-clock.js';
import { confirmed, loadingText } from '../ui.js';

const PATH = '/api/v1/push';
const REFRESH_MS = 10_000;
const BROWSERS = { Edg: 'Edge', Firefox: 'Firefox', SamsungBrowser: 'Samsung Internet', Chrome: 'Chrome' };
const SYSTEMS = { Android: 'Android', Windows: 'Windows', Mac: 'Mac', CrOS: 'ChromeOS', Linux: 'Linux' };
/** Names the cache and its entry with the subscription that the server knows, as service-worker.js does. */
const KNOWN = 'push-subscription';
const STATES = {
  untested: { word: 'unknown', text: 'Nothing was sent to it yet' },
  ok: { word: 'ok', text: 'Its push service accepted the last message' },
  retrying: { word: 'retry', text: 'Its push service is unavailable' },
  failing: { word: 'failed', text: 'Its push service refuses messages' },
};

/** The device that this browser is to the server; null if it is none. */
let here = null;
/** The session for which that was asked. */
let checkedFor = null;
let busy = false;
let failure = '';

/** The panel for a person; with a switch, unless someone else is logged in. */
export function pushPanel(person) {
  const response = cachedGet(`${PATH}?person=${encodeURIComponent(person)}`, REFRESH_MS);
  const { key, devices } = response.data ?? {};
  // a renewal by the service worker gives this device another id
  if (devices && here?.person === person && !devices.some(({ id }) => id === here.id)) checkedFor = null;
  return html`<section class="panel pad" aria-labelledby="push-title"><h2 id="push-title">Push notifications</h2><div class="stack">
    ${!key ? html`<p class="muted">${loadingText(response)}</p>` : html`
      ${canRespond() && (session.user ?? person) === person ? deviceSwitch(person, key, devices.some(({ id }) => id === here?.id)) : nothing}
      ${failure ? html`<p class="tone-crit" role="alert">${failure}</p>` : nothing}
      ${devices.length ? html`<ul class="stack">${devices.map(row)}</ul>` : html`<p class="muted">No device gets them.</p>`}`}</div></section>`;
}

function row(device) {
  return html`<li class="way-actions device"><span class="grow"><b>${device.name}</b>
      <span class="small">${device.id === here?.id ? 'this device, ' : ''}since ${formatTime(device.created_at, serverNow())}</span>
      ${stateLine(device)}</span>
    ${canRespond() ? html`<button class="button" ?disabled=${busy} aria-label="Remove ${device.name}"
      @click=${async () => await confirmed('Remove this device?', `${device.name} gets no more notifications.`, 'Remove')
        && change(() => remove(device))}>Remove</button>` : nothing}</li>`;
}

function stateLine({ state, state_since: since, problem }) {
  const { word, text } = STATES[state] ?? STATES.untested;
  return html`<span class="small device-state ${problem ? toneClass(word) : ''}">${icon(word)} ${text}${
    problem ? ` since ${formatTime(since, serverNow())}: ${problem}` : nothing}</span>`;
}

function deviceSwitch(person, key, on) {
  const obstacle = whyImpossible();
  const toggle = (event) => {
    // the switch shows what the server has
    event.preventDefault();
    change(() => (on ? remove(here) : switchOn(person, key)));
  };
  return html`<label class="check-field device-switch"><input type="checkbox" role="switch" name="push" .checked=${on}
      ?disabled=${busy || (obstacle !== null && !on)} @click=${toggle}><b>Notify ${session.user ? 'me' : person} on this device</b></label>
    ${obstacle ? html`<p role="note">${obstacle}</p>` : html`<p class="small">${appleDevice() ? 'Allow Tocsin in each Focus, or it stays silent at night.'
    : 'An iPhone or iPad needs HTTPS, and this page on its home screen.'}</p>`}`;
}

/** iPhone or iPad, which calls itself a Mac; null for others. */
function appleDevice() {
  const { userAgent, maxTouchPoints } = navigator;
  return /iPhone|iPad/.exec(userAgent)?.[0] ?? (/Macintosh/.test(userAgent) && maxTouchPoints > 1 ? 'iPad' : null);
}

function whyImpossible() {
  const homeScreen = `An ${appleDevice()} needs this page on its home screen, and iOS 16.4 or later: tap Share, then Add to Home Screen, and open Tocsin from there.`;
  if (!isSecureContext) return `Notifications need HTTPS, and this page was opened without it. ${appleDevice() ? homeScreen : ''}`;
  if (!('PushManager' in window && 'serviceWorker' in navigator)) return appleDevice() ? homeScreen : 'This browser, or its private mode, has no push notifications.';
  return Notification.permission === 'denied' ? 'Notifications of this page are blocked. Allow them in the settings of the browser or the device.' : null;
}

function deviceName() {
  const named = (names) => Object.entries(names).find(([word]) => navigator.userAgent.includes(word))?.[1];
  return appleDevice() ?? `${named(BROWSERS) ?? 'Safari'} on ${named(SYSTEMS) ?? 'another system'}`;
}

async function change(action) {
  busy = true;
  failure = '';
  requestRender();
  try {
    await action();
  } catch (error) {
    failure = `${capitalize(error.message.replace(/\.$/, ''))}.`;
  }
  busy = false;
  invalidate('/api/v1/');
  requestRender();
}

async function switchOn(person, key) {
  // Safari asks only as the direct result of a tap
  if (await Notification.requestPermission() !== 'granted') throw new Error('notifications were not allowed');
  const registration = await navigator.serviceWorker.register('service-worker.js');
  const worker = registration.active ? null : registration.installing ?? registration.waiting;
  while (worker && !registration.active && worker.state !== 'redundant') {
    await new Promise((resolve) => worker.addEventListener('statechange', resolve, { once: true }));
  }
  if (here && here.person !== person) await del(`${PATH}/devices/${here.id}`).catch(() => {});
  // one that the server does not list has expired, or is bound to the key of another installation
  await unsubscribe();
  const subscription = await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: key }).catch((error) => {
    throw new Error(`the browser got no subscription from its push service: ${error.message}`);
  });
  const { endpoint, keys } = subscription.toJSON();
  here = await post(`${PATH}/devices`, { endpoint, keys, person, name: deviceName() });
  await remember(subscription);
}

/** Keeps what a renewal needs, as the browser forgets a subscription that it replaces. */
async function remember(subscription) {
  const key = [...new Uint8Array(subscription.options.applicationServerKey)];
  const known = { endpoint: subscription.endpoint, auth: subscription.toJSON().keys.auth, key };
  // without storage, notifications work until the subscription changes
  await caches.open(KNOWN).then((cache) => cache.put(KNOWN, new Response(JSON.stringify(known)))).catch(() => {});
}

/** The subscription of this browser, null for none. Renews one that has changed while the service worker could not tell the server. */
async function presentSubscription() {
  const manager = (await ownRegistration())?.pushManager;
  if (!manager) return null;
  const known = await caches.match(KNOWN, { cacheName: KNOWN }).then((entry) => entry?.json()).catch(() => null);
  let subscription = await manager.getSubscription();
  if (!subscription && known && Notification.permission === 'granted') {
    subscription = await manager.subscribe({ userVisibleOnly: true, applicationServerKey: new Uint8Array(known.key) });
  }
  const { endpoint, keys } = subscription?.toJSON() ?? {};
  if (subscription && known && (known.endpoint !== endpoint || known.auth !== keys.auth)) {
    await post(`${PATH}/renew`, { old_endpoint: known.endpoint, old_auth: known.auth, endpoint, keys }).catch((error) => {
      if (error.status !== 404) throw error;
    });
  }
  return subscription;
}

async function remove(device) {
  await del(`${PATH}/devices/${device.id}`);
  if (device.id === here?.id) await unsubscribe();
}

/** Null if there is none; that of another application above the path of this page is not ours. */
async function ownRegistration() {
  const registration = await navigator.serviceWorker?.getRegistration();
  return registration?.scope === new URL('.', location.href).href ? registration : null;
}

/** Also closes the notifications, as their buttons answer in the name of their person. */
async function unsubscribe() {
  here = null;
  const registration = await ownRegistration();
  if (!registration) return;
  await caches.open(KNOWN).then((cache) => cache.delete(KNOWN)).catch(() => {});
  (await registration.getNotifications()).forEach((one) => one.close());
  await (await registration.pushManager.getSubscription())?.unsubscribe();
}

/** Tells the server once for each session who uses this device, which ends the subscription of another person. */
async function checkDevice() {
  if (busy || checkedFor === session || !session?.role) return;
  const asked = checkedFor = session;
  try {
    const subscription = await presentSubscription();
    if (!subscription) return;
    here = (await post(`${PATH}/check`, { endpoint: subscription.endpoint })).device;
    await (here ? remember(subscription) : unsubscribe());
    requestRender();
  } catch (error) {
    if (error.status === 0 || error.status >= 500) setTimeout(() => { if (checkedFor === asked) checkedFor = null; }, REFRESH_MS);
  }
}

setInterval(checkDevice, 1_000);
checkDevice();
