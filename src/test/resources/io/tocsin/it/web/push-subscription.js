// Gives a page subscriptions of the fake push service, as a browser without a network gets none.
(() => {
  if (!('PushManager' in window)) return;
  const stored = () => {
    const json = JSON.parse(localStorage.getItem('subscription'));
    return json && {
      endpoint: json.endpoint,
      options: { applicationServerKey: Uint8Array.from(atob(localStorage.getItem('key').replace(/-/g, '+').replace(/_/g, '/')), (one) => one.charCodeAt(0)).buffer },
      toJSON: () => json,
      unsubscribe: async () => localStorage.removeItem('subscription'),
    };
  };
  PushManager.prototype.getSubscription = async () => stored();
  PushManager.prototype.subscribe = async ({ userVisibleOnly, applicationServerKey }) => {
    if (!userVisibleOnly || !(await navigator.serviceWorker.getRegistration()).active) throw new Error('subscription failed');
    const key = typeof applicationServerKey === 'string' ? applicationServerKey
      : btoa(String.fromCharCode(...applicationServerKey)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '');
    localStorage.setItem('key', key);
    localStorage.setItem('subscription', await window.subscribeAtTheFake(key));
    return stored();
  };
  // chromium-headless-shell says denied, although it grants the request
  Object.defineProperty(Notification, 'permission', { value: 'granted' });

  /** The browser drops its subscription, and tells the worker without naming the old or a new one. */
  window.changeSubscription = async () => {
    const key = localStorage.getItem('key');
    localStorage.setItem('subscription', await window.subscribeAtTheFake(key));
    return window.askWorker({ name: 'change', key, subscription: stored().toJSON() });
  };

  window.askWorker = async (request) => {
    const { port1, port2 } = new MessageChannel();
    (await navigator.serviceWorker.ready).active.postMessage(request, [port2]);
    return new Promise((resolve) => { port1.onmessage = ({ data }) => resolve(data); });
  };
})();
