/**
 * Shows the messages of `PushMessage.java` as notifications, and sends what their buttons answer. It also renews a subscription
 * that the browser has changed, and handles no request of the page. All paths are relative to the page, which a proxy may serve below any path.
 *
 * Every push shows a notification: Safari ends a subscription after three that do not, and Chrome shows a text of its own. The
 * end of an alert therefore replaces its notification without sound, and is removed after the push has been handled.
 */
const REMOVE_AFTER_MS = 6_000;
const ANSWER_TIMEOUT_MS = 15_000;
/** Safari shows notifications with the same tag side by side. */
const REPLACES_BY_TAG = /Chrome|Firefox/.test(navigator.userAgent);
const BUTTONS = [{ action: 'ack', title: 'Acknowledge' }, { action: 'silence', title: 'Silence 2 h' }];
const BUTTONS_BY_TAG = new Map([
  ['digest', [{ action: 'ack', title: 'Acknowledge these' }]],
  ['test_page', [{ action: 'ack', title: 'Confirm test' }]],
]);
/** Names the cache and its entry with the subscription that the server knows, as push-devices.js does. */
const KNOWN = 'push-subscription';
const UNREADABLE = { tag: 'unreadable', show: 'ring', title: 'Tocsin', body: 'Tap to see the alerts.', page: '' };

/** Changes of notifications run one after the other, as each first reads what is shown. */
let changes = Promise.resolve();

function inTurn(change) {
  changes = changes.then(change, change);
  return changes;
}

/** Shows a message in place of the one with its tag, unless that one is newer: services do not keep the order. */
async function show(message) {
  const shown = await registration.getNotifications().catch(() => []);
  const before = shown.find((one) => one.tag === message.tag)?.data;
  const current = before?.revision > message.revision ? { ...before, show: before.show === 'over' ? 'over' : 'quiet' } : message;
  // the system may have stopped the worker before it removed an end
  shown.filter((one) => (one.tag === message.tag ? !REPLACES_BY_TAG : one.data?.show === 'over' || message.removes?.includes(one.tag)))
    .forEach((one) => one.close());
  const rings = current.show === 'urgent' || current.show === 'ring';
  const buttons = BUTTONS_BY_TAG.get(current.tag) ?? BUTTONS;
  await registration.showNotification(current.title, {
    tag: current.tag,
    body: current.body,
    data: current,
    icon: 'icons/192.png',
    badge: 'icons/badge.png',
    silent: !rings,
    renotify: rings,
    requireInteraction: current.show === 'urgent',
    actions: current.answer ? buttons : [],
  });
  if (current.show === 'over') setTimeout(() => inTurn(() => removeIfOver(current.tag)), REMOVE_AFTER_MS);
}

async function removeIfOver(tag) {
  const shown = await registration.getNotifications();
  shown.filter((one) => one.tag === tag && one.data?.show === 'over').forEach((one) => one.close());
}

function read(data) {
  try {
    const message = data.json();
    return message.tag && message.title ? message : UNREADABLE;
  } catch {
    return UNREADABLE;
  }
}

/** Sends an answer, and returns the message that tells how it went. */
async function answer(message, action) {
  try {
    const response = await fetch(message.answer, {
      method: 'POST',
      headers: { Accept: 'application/json' },
      body: new URLSearchParams({ answer: action }),
      signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS),
    });
    // a proxy may answer with a page of its own, such as its log-in
    const { notice } = await response.json();
    if (!notice) throw new Error('not a response of Tocsin');
    if (response.ok) return { ...message, show: action === 'silence' ? 'over' : 'quiet', body: notice, answer: null };
    // 409: someone has answered before, or the alert is over
    if (response.status === 409) return { ...message, show: 'quiet', body: notice, answer: null };
    return failed(message, action, notice);
  } catch {
    return failed(message, action, 'Tocsin cannot be reached from this device.');
  }
}

/** Rings, as the person would go back to sleep otherwise. */
function failed(message, action, why) {
  return { ...message, show: 'urgent', body: `Not ${action === 'ack' ? 'acknowledged' : 'silenced'}. ${why}` };
}

/**
 * Replaces the subscription that the server knows, whose secrets take the place of a log-in. Fails if the server has not taken the
 * new one; the page tries again when it is opened.
 *
 * @param {PushSubscription} [old] not all browsers name it
 */
async function renew(old) {
  const cache = await caches.open(KNOWN);
  const known = await (await cache.match(KNOWN))?.json()
    ?? (old && { endpoint: old.endpoint, auth: old.toJSON().keys.auth, key: [...new Uint8Array(old.options.applicationServerKey)] });
  if (!known) return;
  await cache.put(KNOWN, new Response(JSON.stringify(known)));
  const subscription = await registration.pushManager.getSubscription()
    ?? await registration.pushManager.subscribe({ userVisibleOnly: true, applicationServerKey: new Uint8Array(known.key) });
  const { endpoint, keys } = subscription.toJSON();
  const response = await fetch('api/v1/push/renew', {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ old_endpoint: known.endpoint, old_auth: known.auth, endpoint, keys }),
    signal: AbortSignal.timeout(ANSWER_TIMEOUT_MS),
  });
  // a proxy may answer with a page of its own, such as its log-in
  if (!(await response.json()).id) throw new Error(`the subscription was not renewed: HTTP ${response.status}`);
  await cache.put(KNOWN, new Response(JSON.stringify({ ...known, endpoint, auth: keys.auth })));
}

addEventListener('install', () => skipWaiting());

addEventListener('push', (event) => {
  const message = read(event.data);
  event.waitUntil(inTurn(() => show(message)));
});

// Chromium repeats a failed sync once the device is online
addEventListener('pushsubscriptionchange', (event) => event.waitUntil(
  renew(event.oldSubscription).catch(() => registration.sync?.register(KNOWN))));

addEventListener('sync', (event) => event.waitUntil(renew()));

addEventListener('notificationclick', (event) => {
  const message = event.notification.data;
  if (!event.action) {
    event.notification.close();
    event.waitUntil(clients.openWindow(new URL(message.page, registration.scope).href));
    return;
  }
  event.waitUntil(answer(message, event.action)
    .then((result) => inTurn(() => show(result))));
});
