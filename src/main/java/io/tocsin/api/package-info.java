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
 *   <li>{@link ChangeRoutes} takes the changes that deploy scripts report.
 *   <li>{@link ColleaguePageRoutes} pages a rota or a person.
 *   <li>{@link CommandRoutes} serves {@code ack}, {@code escalate}, {@code resolve}, {@code forget} and
 *       {@code hands-off}, and {@link BulkRoutes} does so for several alerts.
 *   <li>{@link TeamRoutes} tells for which causes a person is asked for a team.
 *   <li>{@link ServiceRoutes} serves {@code /-/healthy}, {@code /-/ready} and {@code /metrics}.
 *   <li>{@link AuditRoutes} has the filters of the audit log, and {@link AnswerRoutes} the requests behind a link in a
 *       notification.
 *   <li>{@link AlertmanagerRoutes} serves Alertmanager's API for amtool, karma and Grafana.
 *   <li>{@link ManualRoutes} serves the manual, which {@code page/manual/manual-view.js} shows.
 *   <li>{@link McpRoutes} serves the Model Context Protocol for assistants.
 *   <li>{@link StreamHub} feeds the live stream, and {@link StreamFilter} has its filters.
 *   <li>{@link HttpSecurity} has the checks that every request passes. {@link OriginGuard} sets the security headers
 *       and refuses requests from other sites.
 *   <li>{@link TlsOptions} sets up TLS, {@link ConnectionLimiter} limits open connections, and {@link TrustedProxies}
 *       finds the address of a client behind a proxy.
 *   <li>{@link SessionCookie} writes the session cookie.
 *   <li>{@link RetriedCommands} answers a retry with the first reply.
 *   <li>{@link HttpReader} and {@link OidcReader} check the settings.
 * </ul>
 *
 * <h2>Web UI</h2>
 *
 * <ul>
 *   <li>Each view is one resource with its forms: {@code page/alert-list/alert-list-view.js}, {@code page/alert/alert-view.js},
 *       {@code page/nodes/cluster-view.js}, {@code page/nodes/nodes-view.js}, {@code page/nodes/node-view.js},
 *       {@code page/nodes/checks-view.js}, {@code page/silences/silences-view.js},
 *       {@code page/oncall/oncall-view.js}, {@code page/oncall/ways-view.js}, {@code page/receivers/receivers-view.js},
 *       {@code page/receivers/route-test-view.js}, {@code page/rules/rules-view.js}, {@code page/history/history-view.js} and
 *       {@code page/diagnostics/diagnostics-view.js}. A new view is added in {@code page/app.js}, and its page of the manual
 *       in {@code page/layout.js}.
 *   <li>{@code page/layout.js} has the header, navigation and footer. {@code page/base.css} has the colours, dark mode
 *       and type, {@code page/icons.js} the icons, and {@code page/ui.js} the shared controls.
 *   <li>{@code page/alert-list/cluster-cards.js} draws the cards of clusters on the start page.
 *   <li>{@code page/alert-list/alert-row.js} draws one row of the list of alerts, with its buttons. {@code page/alert-list/alert-filter.js}
 *       searches, filters, orders and groups the list, and {@code page/alert-list/alert-selection.js} selects several alerts.
 *   <li>{@code page/alert/alert-actions.js} sends and undoes an acknowledgement or a resolution. The form with a note is in
 *       {@code page/alert/alert-view.js}, and its durations are in {@code page/ui.js}.
 *   <li>{@code page/silences/silence-actions.js} silences from an alert or a node, and has the durations on offer.
 *   <li>{@code page/alert/alert-timeline.js}, {@code page/alert/alert-reasons.js} and {@code page/alert/alert-runbook.js} are the
 *       sections of one alert.
 *   <li>{@code page/charts/time-chart.js} draws a chart, {@code page/nodes/cluster-charts.js} those of a cluster, and
 *       {@code page/charts/sparkline.js} the small one in a row.
 *   <li>{@code page/nodes/node-table.js} and {@code page/nodes/check-table.js} draw the tables of nodes and checks, and
 *       {@code page/nodes/inventory.js} has their search and paging.
 *   <li>{@code page/oncall/push-devices.js} switches push on and
 *       lists the devices.
 *   <li>{@code page/format.js} writes times, durations and numbers. {@code page/shortcuts.js} has the keyboard
 *       shortcuts.
 *   <li>{@code page/api.js} sends requests and knows what a role may do. {@code page/live-state.js} applies live
 *       updates, and {@code page/login-form.js} is the log-in form.
 * </ul>
 */
package io.tocsin.api;
