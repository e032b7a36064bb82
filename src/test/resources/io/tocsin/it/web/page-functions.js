// The cases of PageFunctionCases. The browser's time zone is Europe/Berlin. Returns [{name, actual, expected}] as JSON.
async (assets) => {
  const [filter, format, router, state, row, series, runbook, problems, words, groupText, silenceActions] = await Promise.all(
    ['alert-filter', 'format', 'router', 'live-state', 'alert-row', 'alert-series', 'alert-runbook', 'problems', 'alert-text', 'group-text', 'silence-actions'].map((name) => import(`${assets}${name}.js`)));
  const cases = [];
  const check = (name, actual, expected) => cases.push({ name, actual: JSON.stringify(actual), expected: JSON.stringify(expected) });
  const alert = (id, fields = {}) => ({
    id, cluster: 'main', node: 'n1', subject: 'n1', alert_type: 'memory_usage', severity: 'warning', state: 'firing', message: 'memory at 90 %',
    rules: [{ name: 'memory is high' }], escalation_level: 0, fired_at: '2026-03-01T12:00:00Z', revision: 2, ...fields,
  });
  const causedBy = (id) => ({ suppression: { kind: 'consequence', id } });
  const ids = (alerts) => [...alerts].map(({ id }) => id).join(' ');

  // filter
  const alerts = [
    alert('acknowledged', { severity: 'critical', state: 'acknowledged', acknowledged_by: 'ann' }),
    alert('silenced', { node: 'n10', suppression: { kind: 'silence' } }),
    alert('consequence', { node: 'db "1"', fired_at: '2026-03-01T11:00:00Z', ...causedBy('acknowledged') }),
    alert('old', { fired_at: '2026-03-01T11:00:00Z', labels: { team: 'store' }, suppression: { kind: 'flapping' } }),
    alert('new', { message: 'see http://wiki', node: null }),
    alert('escalated', { escalation_level: 1, fired_at: '2026-03-01T10:00:00Z', rules: [{ name: 'node is silent' }] }),
    alert('critical', { severity: 'critical', alert_type: 'disk_full' }),
    alert('pending', { state: 'pending', fired_at: null, since: '2026-03-01T12:00:00Z' }),
  ];
  const open = 'critical escalated new old acknowledged silenced consequence';
  const filterOf = (query) => filter.filterFromQuery(new URLSearchParams(query));
  const found = (query) => alerts.filter(filter.alertMatcher(filterOf(query))).sort(filter.byUrgency);
  for (const [query, expected] of [
    [{}, open],
    [{ state: 'unhandled' }, 'critical escalated new old'],
    [{ state: 'pending' }, 'pending'],
    [{ state: 'firing', severity: 'critical,info' }, 'critical'],
    [{ state: 'valueOf' }, open],
    [{ q: 'valueOf:x' }, ''],
    [{ q: 'DISK full' }, 'critical'],
    [{ q: 'team=store' }, 'old'],
    [{ q: 'team:sto' }, 'old'],
    [{ q: 'team=sto' }, ''],
    [{ q: 'eam=store' }, ''],
    [{ q: 'constructor:x' }, ''],
    [{ q: 'node=N10' }, 'silenced'],
    [{ q: 'http://wiki' }, 'new'],
    [{ q: 'node:n1 type:memory' }, 'escalated old acknowledged silenced'],
    [{ q: 'node:=n1 type:memory' }, 'escalated old acknowledged'],
    [{ q: 'rule:"is silent"' }, 'escalated'],
    [{ q: 'by:ann' }, 'acknowledged'],
    [{ q: filter.exactSearch('node', 'db "1"') }, 'consequence'],
  ]) check(`filter ${JSON.stringify(query)}`, ids(found(query)), expected);
  const groups = (by) => problems.groupProblems(found({}).map((cause) => ({ cause, consequences: [] })), by).map(({ name }) => name);
  check('the group of the most urgent alert is the first', groups('node'), ['n1', '', 'n10', 'db "1"']);
  check('the name of a method is no grouping', groups('valueOf'), [null]);
  const counts = filter.countAlerts(alerts);
  check('counts', ['critical', 'critical unhandled', 'warning', 'warning unhandled', 'pending'].map((name) => counts[name]), [2, 1, 5, 3, 1]);
  const shown = (all) => all.map((each) => `${each.cause.id}(${ids(each.consequences)})`).join(' ');
  const nested = (...all) => shown(problems.foldProblems(all));
  check('consequences are below their first cause', nested(alert('c', causedBy('b')), alert('x'), alert('a'), alert('b', causedBy('a'))), 'a(b c) x()');
  const ledBy = (id) => ({ incident: { led_by: id } });
  check('an alert of a group comes before its own consequences',
    nested(alert('a', causedBy('b')), alert('b', causedBy('c')), alert('c', ledBy('d')), alert('d')), 'd(c b a)');
  check('a group stays one problem when its leader has resolved', nested(alert('b', ledBy('gone')), alert('a', ledBy('gone')), alert('c', ledBy('other'))), 'a(b) c()');
  const guess = (...all) => groupText.guessText(problems.foldProblems(all)[0]);
  const site = (node, fields) => alert(node, { node, alert_type: 'component_unhealthy', ...fields });
  const redis = (fields) => alert('redis', { message: 'Redis is down, or refuses its exporter', ...fields });
  check('a row names the sites first', guess(alert('disk'), redis(ledBy('disk')), ...['s1', 's2', 's3'].map((node) => site(node, ledBy('disk')))),
    'Probably because of it: s1 fails, s2 fails, s3 fails, and 1 more');
  check('a row names the sites among its consequences, but none that restates it',
    guess(redis(), site('shop', causedBy('redis')), site('n1', { suppression: { ...causedBy('redis').suppression, restates_cause: true } }), alert('lag', causedBy('redis'))),
    'Because of it: shop fails');
  check('a site that leads its cause names it once',
    guess(site('shop', { incident: { likely_cause: { id: 'redis', text: 'Redis is down on n1' } } }), redis(ledBy('shop')), site('wiki', ledBy('shop'))),
    'Probably because Redis is down on n1. With it: wiki fails');
  check('a silence covers the severity that was shown',
    [{ severity: 'info' }, {}, { labels: { severity: 'minor' } }, { severity: 'critical' }].map((fields) => silenceActions.matchersOf(alert('a', fields)).slice(3)),
    [['severity="info"'], ['severity=~"info|warning"'], ['__severity__=~"info|warning"'], []]);
  check('a consequence without its cause stands alone', nested(alert('c', causedBy('gone'))), 'c()');
  check('a change is no problem, unless an exception has raised it',
    nested(...['info', 'warning'].map((severity) => alert(severity, { severity, context: { is_change: true } }))), 'warning()');
  check('a circle of causes loses no alert', nested(alert('a', causedBy('b')), alert('b', causedBy('a')), alert('c', causedBy('a'))), 'a() b() c()');
  check('an alert that waits for a pending cause is a problem of its own',
    nested(alert('a', { state: 'pending' }), alert('b', { suppression: { kind: 'possible_consequence', id: 'a' } })), 'b() a()');
  const muted = (id, node, type, silence = 's') => alert(id, { node, alert_type: type, suppression: { kind: 'silence', id: silence } });
  const dead = [muted('a', 'n1', 'disk_usage'), muted('b', 'n1', 'node_failure'), muted('c', 'n1', 'cpu_usage', 'other'), muted('d', 'n2', 'disk_usage')];
  check('what one silence holds back on a node is one problem', nested(...dead), 'b(a) c() d()');
  check('a silenced switch keeps its dead nodes', nested(...dead, muted('e', null, 'nodes_unreachable')), 'c() d() e(a b)');
  const outage = problems.foldProblems([alert('switch'), alert('web', { labels: { team: 'web' }, ...causedBy('switch') }),
    alert('zdb', { labels: { team: 'db' }, ...causedBy('switch') }), alert('both', { node_labels: [{ team: 'db' }, { team: 'a "b"' }] })]);
  const search = (q) => shown(problems.filterProblems(outage, filterOf({ q })));
  check('a consequence finds its problem, and comes first', search('team=db'), 'both() switch(zdb web)');
  const restating = (id, severity) => alert(id, { severity, subject: id, suppression: { kind: 'consequence', id: 'down', restates_cause: true } });
  const repeated = problems.foldProblems([alert('down'), restating('check', 'warning'), restating('worse', 'critical'), alert('news', causedBy('down'))]);
  check('what restates its cause is listed only if it is worse, or searched for',
    ['', 'subject:check', 'node:n1'].map((q) => shown(problems.filterProblems(repeated, filterOf({ q })))),
    ['down(worse news)', 'down(check worse news)', 'down(worse news check)']);
  check('a chip finds any value', search(filter.toggleLabelTerm('', 'team', 'a "b"')), 'both()');
  check('a chip takes only its own word out', filter.toggleLabelTerm('rule:"is high" team:db x', 'team', 'db'), 'rule:"is high" x');
  check('a cause without the label is grouped by its consequences', problems.groupProblems(outage, 'label.team').map(({ title }) => title), ['team: a "b", db', 'team: db, web']);

  // rows
  const host = 'db-1.example.org';
  const external = { alert_type: 'InstanceDown', sent: {} };
  for (const [message, expected, fields] of [
    [`${host} is down: nothing heard, ${host}:9100 cannot be reached`, `${host} is down: nothing heard, port 9100 cannot be reached`],
    [`node fails: http://${host}:9100/metrics: AnnotatedNoRouteToHostException: No route to host: ${host}/10.0.0.7:9100`, 'node fails: /metrics: No route to host'],
    [`site fails: https://${host}/: status 503`, 'site fails: status 503'],
    [`${host} cannot reach ${host}.backup or my-${host}`, `${host} cannot reach ${host}.backup or my-${host}`],
    [`Instance ${host}:9100 down: ${host}:9100 of job node has been down`, `InstanceDown: Instance ${host}:9100 down`, external],
    [`Host is down (instance ${host}:9100): VALUE = 0 LABELS = map[job:node]`, 'InstanceDown: Host is down', external],
    ['up{job="node", team="db"} is 0', 'InstanceDown: up is 0', external],
    ['Disk full: /var', 'InstanceDown: Disk full: /var', external],
    [`Many errors: ${'more than one in ten requests has failed. '.repeat(2)}`, 'InstanceDown: Many errors', external],
    [`${host} has not reported since noon`, `monitoring system ${host} is silent: its alerts are missing since noon, and Prometheus may be down`,
      { context: { monitoring_system: true } }],
  ]) check(`row of ${message}`, words.rowText(alert('a', { node: host, message, ...fields })).text, expected);
  check('only a web address is a source', ['https://p/graph?g0.expr=up', 'HTTP://p', 'javascript:x()', ' javascript:x()//http://p', 'data:text/html,x', '/graph', 7]
    .map((url) => words.sourceUrl({ context: { generator_url: url } })), ['https://p/graph?g0.expr=up', 'http://p/', null, null, null, null, null]);

  // format
  const now = Date.parse('2026-03-29T12:00:00Z');
  check('durations', [-5, 59_999, 60_000, 3_600_000, 4_320_000, 273_600_000].map(format.formatDuration), ['0 s', '59 s', '1 min', '1 h', '1 h 12 min', '3 d 4 h']);
  check('countdowns', [-1, 6_001, 59_001, 246_001, 750_000, 3_847_000].map(format.formatCountdown),
    ['0 s', '7 s', '1 min 0 s', '4 min 7 s', '12 min', '1 h 4 min']);
  check('numbers', [null, 0.12346, 96.444, 123.46, 12345.6].map(format.formatNumber), ['–', '0.1235', '96.44', '123.5', '12,346']);
  check('words', [format.pluralize(1, 'node'), format.pluralize(1200, 'node'), format.capitalize(format.humanize('cpu_usage'))], ['1 node', '1,200 nodes', 'CPU usage']);
  // summer time began on that day at 01:00 UTC
  for (const [text, expected] of [
    ['since 2026-03-29T08:53:10Z.', 'since 10:53:10.'],
    ['2026-03-28T08:53:10.123Z', '28 Mar, 09:53:10'],
    ['2026-03-28 23:30:00 UTC', '00:30:00'],
    ['by 2026-03-30 09:32 UTC', 'by 30 Mar, 11:32'],
    ['since 08:53 UTC, or 18:00 UTC', 'since 10:53, or 19:00'],
    ['at 25:61 UTC, 0 3 * * * UTC, 10:00', 'at 25:61 UTC, 0 3 * * * UTC, 10:00'],
  ]) check(`local time of ${text}`, format.inLocalTime(text, now), expected);
  const headlines = [['disk_usage', '/var is full'], ['InstanceDown', 'no answer'], ['InstanceDown', 'InstanceDown'], ['disk_usage', '']];
  check('headlines', headlines.map(([type, message]) => row.headline({ alert_type: type, message })), ['/var is full', 'InstanceDown: no answer', 'InstanceDown', 'disk usage']);

  // router
  const opened = [];
  router.onNavigate((before) => opened.push(before.view));
  const go = (fragment) => new Promise((done) => {
    window.addEventListener('hashchange', () => done([router.route.view, router.route.id, String(router.route.query)]), { once: true });
    location.hash = fragment;
  });
  check('the link of a notification', await go('#/alerts/a-1'), ['alert', 'a-1', '']);
  check('any name survives a link', await go(router.linkTo('cluster', 'a/b?c#%', { q: 'n&1', p: '' })), ['cluster', 'a/b?c#%', 'q=n%261']);
  check('a broken escape stays text', await go('#/rules/100%'), ['rules', '100%', '']);
  check('the alerts without an id are the list', await go('#/alerts?q=n3'), ['now', '', 'q=n3']);
  router.updateQuery({ state: 'firing' });
  await go('#/history');
  check('the link to the list keeps its filter', router.listLink, '#/now?q=n3&state=firing');
  check('a new filter is no new view', opened, ['now', 'alert', 'cluster', 'rules', 'now']);

  // series and runbooks
  const one = (rule, keys) => ({ key: { name: 'memory' }, labels: {}, points: [[1, 100]], limits: [{ rule }], alert_keys: keys });
  check('a series matches if it names the alert; of an earlier version, by its rule', [one('cpu', ['a']), one('memory is high', ['b']), one('memory is high'), one('cpu')]
    .map((each) => series.matchingSeries(alert('a', { key: 'a', value: 100 }), [each]) !== null), [true, false, true, false]);
  const { chartsOf } = await import(`${assets}cluster-charts.js`);
  const metric = (name, fields) => ({ type: 'metric', node: 'n1', key: { name }, points: [[1, 1]], read_by_rules: false, ...fields });
  check('charts with an alert come first, then the leading ones, those that rules read, and the alphabet',
    chartsOf([metric('b', { alert_keys: ['pending'] }), metric('a'), metric('read', { read_by_rules: true }), metric('exesdb_leader'), metric('exesdb_quorum'),
      metric('z'), metric('z', { node: 'n2', alert_keys: ['k'] })], '', 'p99', new Set(['k'])).map(({ title }) => title),
    ['Z', 'ExESDB quorum', 'ExESDB leader', 'Read', 'A', 'B']);
  const { latestSnapshots } = await import(`${assets}alert-snapshots.js`);
  const snapshot = (id, node, time, fields) => ({ id, node, at: `2026-03-01T${time}:00Z`, document: { snapshot_type: 'queue' }, ...fields });
  const snapshots = [snapshot('gone', 'n1', '12:40', { document: { snapshot_type: 'series_gone' } }), snapshot('asked', 'n1', '12:35', { alert_id: 'b' }),
    snapshot('new', 'n1', '12:30'), snapshot('other', 'n2', '12:20'), snapshot('early', 'n1', '11:58'), snapshot('old', 'n3', '11:00')];
  check('an alert shows the latest snapshot of its nodes from its own time',
    [{}, { resolved_at: '2026-03-01T12:10:00Z' }, { node: 'n3' }, { node: null, context: { nodes: ['n2'] } }, { node: null }]
      .map((fields) => ids(latestSnapshots(alert('a', { since: '2026-03-01T12:00:00Z', ...fields }), snapshots))),
    ['new', 'early', '', 'other', 'new other']);
  const built = (markup) => runbook.runbookElement(markup).innerHTML;
  const markdown = '<ol start="2"><li><code>a &lt;b&gt; &amp;amp;</code><br><a href="#/alerts/a?runbook=b.md&amp;c">b</a></li></ol><p>end</p>';
  check('a runbook keeps its structure', built(markdown.replace('<br>', '<br />')), markdown);
  check('nothing in a runbook runs or loads', built('</div><p onclick="x()"><img src=x><script>y</script><a href="javascript:z()">z</a></p>'), '<p>y<a>z</a></p>');

  // the stream, merged with a list that the server has read earlier
  const { live } = state;
  const until = async (condition) => {
    while (!condition()) await new Promise(requestAnimationFrame);
  };
  let stream;
  let release;
  const listed = new Promise((resolve) => { release = resolve; });
  window.fetch = async (url) => {
    if (url.includes('/stream')) return new Response(new ReadableStream({ start: (controller) => { stream = controller; } }));
    if (url.includes('/clusters')) return Response.json([{ cluster: 'main', status: 'healthy' }]);
    return Response.json({ alerts: url.includes('severity=warning') ? await listed : [], next_cursor: null });
  };
  const event = (name, data) => `event: ${name}\r\ndata: ${JSON.stringify(data)}\r\n\r\n`;
  // byte by byte, as a proxy may split the stream anywhere
  const receive = async (...events) => {
    live.counts = null;
    new TextEncoder().encode(`${events.join(': alive\n\n')}${event('tally', {})}`).forEach((byte) => stream.enqueue(Uint8Array.of(byte)));
    await until(() => live.counts);
  };
  state.startLiveUpdates();
  await receive(event('alert', alert('changed', { revision: 7, message: 'größer' })), event('alert', alert('over', { revision: 3, state: 'resolved' })),
    event('alert', alert('fired')), event('cluster', { cluster: 'main', status: 'unhealthy' }));
  release([alert('changed'), alert('over'), alert('listed')]);
  await until(() => live.complete);
  check('a list neither revives nor removes what the stream has sent', [ids(live.alerts.values()), ids(live.resolved.values())], ['changed fired listed', 'over']);
  check('a list does not replace the newer state of a cluster', live.clusters.get('main').status, 'unhealthy');
  await receive(event('alert', alert('changed', { revision: 6, message: 'as it was' })));
  check('an older revision is ignored', live.alerts.get('changed').message, 'größer');
  await receive(event('figures', [{ id: 'fired', severity: 'warning', value: 91 }, { id: 'listed', severity: 'critical', value: 99 }, { id: 'over', severity: 'warning' }]));
  check('figures apply to open alerts of the same severity', [...live.alerts.values()].map(({ value }) => value), [null, 91, null]);
  state.stopLiveUpdates();

  // exceptions
  const { offeredRows, exceptionsOf } = await import(`${assets}exceptions.js`);
  const offered = (fields, raised) => offeredRows(alert('a', fields), raised)[0][1];
  check('a lower limit is offered below the value', offered({ value: 0.3, limit_type: 'min' }, { severity: 'info', limit: 1 }), 'memory_usage,info,n1,,0.29,,');
  check('a name with a wildcard is offered as text', offered({ node: 'a*,b', subject: 'a*,b' }), 'memory_usage,,,"subject=""a*,b""",,30m,');
  check('a rule has the rows for its type and severity', exceptionsOf({ raises: [{ alert_type: 'disk_usage', severity: 'warning' }] },
    [{ line: 1, alert: 'disk_*' }, { line: 2, alert: 'disk' }, { line: 3, severity: 'critical' }, { line: 4 }]).map(({ line }) => line), [1, 4]);

  return JSON.stringify(cases);
}
