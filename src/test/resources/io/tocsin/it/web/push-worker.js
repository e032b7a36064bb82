// Runs before the service worker: lets a test read and press its notifications, and run its timers.
(() => {
  // chromium-headless-shell has no notifications; a whole Chromium shows real ones
  if (Notification.permission !== 'granted') {
    const shown = new Map();
    registration.getNotifications = async () => [...shown.values()];
    registration.showNotification = async (title, options) => {
      if (options.silent && options.renotify) throw new TypeError('a silent notification cannot notify again');
      shown.set(options.tag, { title, ...structuredClone(options), close: () => shown.delete(options.tag) });
    };
  }
  const timers = [];
  self.setTimeout = (run) => timers.push(run);
  let opened = null;
  clients.openWindow = async (url) => { opened = url; };

  // Chromium forgets a notification that it is about to show if it is asked for the list meanwhile, so this waits for its turn
  const listed = () => self.inTurn(() => registration.getNotifications());

  const requests = {
    list: async () => (await listed()).map((one) => [
      one.title, one.body.split('\n')[0], one.silent ? 'silent' : 'rings', ...one.actions.map(({ title }) => title)].join(' | ')),
    async press({ action }) {
      const [notification] = await listed();
      let handled;
      dispatchEvent(Object.assign(new Event('notificationclick'), { notification, action, waitUntil: (work) => { handled = work; } }));
      await handled;
      return opened;
    },
    async change({ key, subscription }) {
      registration.pushManager.getSubscription = async () => null;
      registration.pushManager.subscribe = async ({ applicationServerKey }) => {
        const asked = btoa(String.fromCharCode(...applicationServerKey)).replace(/\+/g, '-').replace(/\//g, '_').replace(/=/g, '');
        if (asked !== key) throw new Error('not the key of the server');
        return { toJSON: () => subscription };
      };
      let handled;
      dispatchEvent(Object.assign(new Event('pushsubscriptionchange'), { waitUntil: (work) => { handled = work; } }));
      await handled.catch(() => {});
    },
    skip: () => Promise.all(timers.splice(0).map((run) => run())),
  };
  addEventListener('message', (event) => event.waitUntil(
    requests[event.data.name](event.data).then((result) => event.ports[0].postMessage(result))));
})();
