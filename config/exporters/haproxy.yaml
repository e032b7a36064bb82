# The exporter that is built into HAProxy.
# docs/reference/mappings.md explains the keys.

programs:
  haproxy:
    name: HAProxy
    metrics: [haproxy_process_build_info, haproxy_process_current_connections]
    ports: [8404, 8405]
    units: [haproxy.service]
    setup: give it a frontend at port 8405 with "http-request use-service prometheus-exporter"

metric:
  haproxy_connections_percent:
    used: haproxy_process_current_connections
    total: haproxy_process_max_connections

  haproxy_frontend_connections_percent:
    labels: {proxy: proxy}
    used: haproxy_frontend_current_sessions
    total: haproxy_frontend_limit_sessions

  # The share of responses with a status 5xx. At least 0.5 requests a second are assumed, so that one failure at night is not 100 %.
  # The weight leaves out a backend without a server. That is either down, or sends 503 by design, as one for a maintenance page
  # does. The separate haproxy_exporter has the label backend in place of proxy.
  haproxy_backend_errors_percent:
    labels: {proxy: proxy, backend: backend}
    used: haproxy_backend_http_responses_total{code="5xx"}
    free: max(haproxy_backend_http_responses_total{code!="5xx"}, 0.5 - haproxy_backend_http_responses_total{code="5xx"})
    active: haproxy_backend_weight

  # 1 for a backend in HTTP mode. One in TCP mode has no such reading.
  haproxy_backend_http:
    labels: {proxy: proxy}
    value: count(haproxy_backend_http_responses_total{code="5xx", proxy=~".+"})

  # 0 if the server is DOWN. Before HAProxy 2.4, the status has no label state, and is a code in which 0 means that.
  haproxy_server_not_down:
    labels: {proxy: proxy, server: server}
    value: haproxy_server_status{state!="DOWN"}

  # 1 if the server accepts the connection of its check, but does not give the expected response. Before 2.4, that is 12, 13 or 17.
  # It is 0 for the status 500, which tells of an error and not of a role.
  haproxy_server_declines:
    labels: {proxy: proxy, server: server}
    value: haproxy_server_check_status * (haproxy_server_check_code? != 500)
    except:
      - state!~"L7STS|L7RSP|L7TOUT|"

work:
  # HAProxy does not see the clients that wait at maxconn, so all sessions of a full frontend stand for them. In TCP mode there are
  # no responses, and new sessions count. Intercepted requests are those for its own pages.
  connections:
    labels: {proxy: proxy}
    succeeded: >-
      (haproxy_frontend_http_responses_total{code=~"[123]xx"} or haproxy_frontend_sessions_total)
      - haproxy_frontend_intercepted_requests_total
    failed: haproxy_frontend_current_sessions * (haproxy_frontend_current_sessions >= haproxy_frontend_limit_sessions) or 0
    except: ['proxy=""']

  # A status 5xx pages as haproxy_http_errors.
  requests:
    labels: {proxy: proxy}
    succeeded: haproxy_backend_http_responses_total{code=~"[123]xx"}
    failed: haproxy_backend_http_responses_total{code="4xx"} + haproxy_backend_current_queue
    except: ['proxy=""']
