// A clock that a test can stop and put forward. Unlike that of Playwright it ends with its document, so a tab can be used again.
(() => {
  // shorter timers draw the page or connect again, and run also while the clock is stopped
  const SHORTEST_HELD_MS = 2_000;
  const [realNow, realSet, realClear, realRepeat] = [Date.now, setTimeout, clearTimeout, setInterval];
  const timers = new Map();
  const repeated = [];
  let ahead = 0;
  let stoppedAt = null;

  const fire = (id) => {
    const timer = timers.get(id);
    clearTimeout(id);
    timer?.run();
  };
  Date.now = () => (stoppedAt ?? realNow()) + ahead;
  window.setTimeout = (run, delay = 0) => {
    const id = realSet(() => (stoppedAt === null || delay < SHORTEST_HELD_MS) && fire(id), delay);
    timers.set(id, { run, due: Date.now() + delay });
    return id;
  };
  window.clearTimeout = (id) => {
    timers.delete(id);
    realClear(id);
  };
  window.setInterval = (run, delay) => {
    repeated.push(run);
    return realRepeat(run, delay);
  };
  window.testClock = {
    stop() {
      stoppedAt ??= realNow();
    },
    skip(ms) {
      ahead += ms;
      [...timers].filter(([, { due }]) => due <= Date.now()).sort(([, a], [, b]) => a.due - b.due).forEach(([id]) => fire(id));
      repeated.forEach((run) => run());
    },
  };
})();
