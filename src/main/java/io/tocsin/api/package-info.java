/**
 * Serves the HTTP API, the live stream and the web UI. This package may not import {@code config} or {@code cli}. Of
 * {@code store} it may import only what reads the history and records what was done, because it changes an alert by a
 * command to its owner.
 *
 * <h2>HTTP API</h2>
 *
 * <ul>
 *   <li>The path, role, parameters, limits and response of a call are in the routes of its noun, such as
 *       {@link AlertRoutes}. Each call is also described in {@code api/openapi.json}.
 *   <li>{@link NodeRoutes} serves {@code nodes} and {@code checks}.
 *   <li>{@link CommandRoutes} serves {@code ack}, {@code escalate}, {@code resolve}, {@code forget} and
 *       {@code hands-off}, and {@link BulkRoutes} does so for several alerts.
 *   <li>{@link ServiceRoutes} serves {@code /-/healthy}, {@code /-/ready} and {@code /metrics}.
 *   <li>{@link AuditRoutes} has the filters of the audit log, and {@link AnswerRoutes} the requests behind a link in a
 *       notification.
 *   <li>{@link AlertmanagerRoutes} serves Alertmanager's API for amtool, karma and Grafana.
 *   <li>{@link McpRoutes} serves the Model Context Protocol for assistants.
 *   <li>{@link StreamHub} feeds the live stream, and {@link StreamFilter} has its filters.
 *   <li>{@link HttpSecurity} has the checks that every request passes. {@link OriginGuard} sets the security headers
 *       and refuses requests from other sites.
 *   <li>{@link TlsOptions} sets up TLS, {@link ConnectionLimiter} limits open connections, and {@link TrustedProxies}
 *       finds the address of a client behind a proxy.
 *   <li>{@link SessionCookie} writes the session cookie.
 *   <li>{@link HttpReader} and {@link OidcReader} check the settings.
 * </ul>
 *
 * <h2>Web UI</h2>
 *
 * <ul>
 *   <li>Each view is one resource with its forms: {@code page/alert-list-view.js}, {@code page/alert-view.js},
 *       {@code page/cluster-view.js}, {@code page/nodes-view.js}, {@code page/node-view.js},
 *       {@code page/checks-view.js}, {@code page/silences-view.js},
 *       {@code page/oncall-view.js}, {@code page/ways-view.js}, {@code page/receivers-view.js},
 *       {@code page/route-test-view.js}, {@code page/rules-view.js}, {@code page/history-view.js} and
 *       {@code page/diagnostics-view.js}. A new view is added in {@code page/app.js}.
 *   <li>{@code page/layout.js} has the header, navigation and footer. {@code page/base.css} has the colours, dark mode
 *       and type, {@code page/icons.js} the icons, and {@code page/ui.js} the shared controls.
 *   <li>{@code page/cluster-cards.js} draws the cards of clusters on the start page.
 *   <li>{@code page/alert-row.js} draws one row of the list of alerts, with its buttons. {@code page/alert-filter.js}
 *       searches, filters, orders and groups the list, and {@code page/alert-selection.js} selects several alerts.
 *   <li>{@code page/alert-actions.js} sends and undoes an acknowledgement or a resolution. The form with a note is in
 *       {@code page/alert-view.js}, and its durations are in {@code page/ui.js}.
 *   <li>{@code page/silence-actions.js} silences from an alert or a node, and has the durations on offer.
 *   <li>{@code page/alert-timeline.js}, {@code page/alert-reasons.js} and {@code page/alert-runbook.js} are the
 *       sections of one alert.
 *   <li>{@code page/time-chart.js} draws a chart, {@code page/cluster-charts.js} those of a cluster, and
 *       {@code page/sparkline.js} the small one in a row.
 *   <li>{@code page/node-table.js} and {@code page/check-table.js} draw the tables of nodes and checks, and
 *       {@code page/inventory.js} has their search and paging.
 *   <li>{@code page/push-devices.js} switches push on and
 *       lists the devices.
 *   <li>{@code page/format.js} writes times, durations and numbers. {@code page/shortcuts.js} has the keyboard
 *       shortcuts.
 *   <li>{@code page/api.js} sends requests and knows what a role may do. {@code page/live-state.js} applies live
 *       updates, and {@code page/login-form.js} is the log-in form.
 * </ul>
 */
package io.tocsin.api;
