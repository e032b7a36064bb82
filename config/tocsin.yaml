# yaml-language-server: $schema=tocsin.schema.json
#
# Tocsin's configuration: every key with its meaning, default and environment variable.
#
#   Precedence:   --set a.b=c, then TOCSIN__A__B=c, then this file, then the default.
#   Variables:    NAME is the name of an entry, with _ for -.
#   Durations:    250ms, 30s, 10m, 2h, 1d, or a sequence such as 1h30m.
#   Lists:        [a, b] here; a,b in --set and in a variable.
#   Secrets:      as KEY, or as KEY_file with the name of a file that contains nothing else; never both.
#   Addresses:    Tocsin sends to https://, and to http:// on loopback or with allow_http; probes and scraping take both.
#   Paths:        relative to the working directory.
#   Validation:   ./tocsin check reports every mistake with line and column; unknown keys are mistakes.
#   Changes:      a saved file without mistakes is in force within seconds where "Needs no restart" stands; the
#                 log names the other keys that have changed. See docs/configuration.md.
#
# Keys without a # show their default, unless their comment names another. The others show an example.
# ./tocsin config reference prints it as it is shipped.

# The API and the page.
http:
  host: 127.0.0.1               # address to bind                                           TOCSIN__HTTP__HOST
  port: 8626                    # 0 for any free port; 0 to 65535                           TOCSIN__HTTP__PORT
  # link: "https://tocsin.example.org" # where people open Tocsin, the base URL of the      TOCSIN__HTTP__LINK
                                # links in all notifications; none: no links; default: the
                                # address of host and port; needs no restart.
  allow_anonymous: false        # true: bind an address that other hosts reach although     TOCSIN__HTTP__ALLOW_ANONYMOUS
                                # there are no accounts
  # intake_limit: 200           # telemetry requests per second that one client may send,   TOCSIN__HTTP__INTAKE_LIMIT
                                # 0 for no limit; 0 to 1000000; default: 0 on loopback,
                                # 200 on other addresses
  # trusted_proxies: [10.0.0.5, "fd00::/8"] # reverse proxies, addresses or networks:       TOCSIN__HTTP__TRUSTED_PROXIES
                                # limits and the audit log use the client's address in
                                # their X-Forwarded-For
  answer_links: 24h             # how long the link in a notification answers it without a  TOCSIN__HTTP__ANSWER_LINKS
                                # log-in, 0s for no such link; 0s to 30d
  tls:                          # with cert and key the API uses https; changed files are reloaded
    # cert: secrets/tls.crt     # certificate chain, PEM                                    TOCSIN__HTTP__TLS__CERT
    # key: secrets/tls.key      # private key, PEM                                          TOCSIN__HTTP__TLS__KEY

# Users with passwords and programs with tokens. If one of the two files or oidc is set, every request needs an account.
# See docs/accounts.md.
accounts:
  # users_file: secrets/users   # written by ./tocsin user add                              TOCSIN__ACCOUNTS__USERS_FILE
  # tokens_file: secrets/tokens # written by ./tocsin token create                          TOCSIN__ACCOUNTS__TOKENS_FILE
  # session_key: "…"            # signs sessions and links; 32 characters or more, the      TOCSIN__ACCOUNTS__SESSION_KEY
                                # same on all members; a secret, also as session_key_file;
                                # default: generated once in --data DIR
  session: 12h                  # how long a log-in lasts; 1m or more                       TOCSIN__ACCOUNTS__SESSION
  # oidc:                       # log in at an OpenID Connect provider
  #   issuer: "https://login.example.org/realms/ops" # has                                  TOCSIN__ACCOUNTS__OIDC__ISSUER
                                # /.well-known/openid-configuration below it; required
  #   client_id: tocsin         # how the provider knows Tocsin; required                   TOCSIN__ACCOUNTS__OIDC__CLIENT_ID
  #   client_secret: "…"        # Tocsin's password there; a secret, also as                TOCSIN__ACCOUNTS__OIDC__CLIENT_SECRET
                                # client_secret_file; default: none, a public client
  #   label: Example            # the page shows "Log in with …"; default: the issuer's     TOCSIN__ACCOUNTS__OIDC__LABEL
                                # host
  #   redirect: "https://tocsin.example.org/login/oidc/callback" # where the provider       TOCSIN__ACCOUNTS__OIDC__REDIRECT
                                # sends the browser back; default: the address that the
                                # browser uses
  #   scopes: [openid, profile, email] # openid is always among them                        TOCSIN__ACCOUNTS__OIDC__SCOPES
  #   ca: secrets/ca.pem        # authorities of the provider; default: those that Java     TOCSIN__ACCOUNTS__OIDC__CA
                                # trusts
  #   user: preferred_username  # claim with the user's name; without it the verified mail  TOCSIN__ACCOUNTS__OIDC__USER
                                # address
  #   roles:                    # the values of a claim that give each role; "*": everyone
  #     claim: groups           # a claim, or a path such as realm_access.roles             TOCSIN__ACCOUNTS__OIDC__ROLES__CLAIM
  #     admin: [ops-admins]     # values that give the role admin                           TOCSIN__ACCOUNTS__OIDC__ROLES__ADMIN
  #     responder: [ops]        # values that give the role responder                       TOCSIN__ACCOUNTS__OIDC__ROLES__RESPONDER
  #     viewer: ["*"]           # values that give the role viewer                          TOCSIN__ACCOUNTS__OIDC__ROLES__VIEWER

# The rules, see docs/rules.md.
rules:
  path: rules                   # folder, also --rules DIR                                  TOCSIN__RULES__PATH
  stale_after: 24h              # a source that is silent for this long is removed and its  TOCSIN__RULES__STALE_AFTER
                                # alerts resolve; 1m or more
  watch: true                   # reload saved rules and configuration; false: on SIGHUP    TOCSIN__RULES__WATCH
                                # and ./tocsin reload only
  share: true                   # an edit of the rules on one member goes into force on     TOCSIN__RULES__SHARE
                                # all, through their database; see
                                # docs/guides/share-rules.md
  zone: UTC                     # time zone of TimeOfDay in rules                           TOCSIN__RULES__ZONE
  stuck_after: 10s              # a rule that has not returned for this long is             TOCSIN__RULES__STUCK_AFTER
                                # quarantined and its thread replaced; 1s or more

rehearse: true                  # has no effect; accepted so that older files still load    TOCSIN__REHEARSE

# time_zone: Europe/Vienna      # of times in messages; that of a receiver, its person or   TOCSIN__TIME_ZONE
                                # its rota comes first; default: rules.zone; needs no
                                # restart.

# Storage of alerts, acknowledgements and notifications. Several members need PostgreSQL, see
# docs/clustering.md#postgresql.
store:
  # url: "sqlite:data/tocsin.db" # sqlite:FILE, or postgresql://user@host:5432/database;    TOCSIN__STORE__URL
                                # default: tocsin.db in --data DIR
  degraded_after: 5s            # if the store cannot be written for this long,             TOCSIN__STORE__DEGRADED_AFTER
                                # notifications are sent first, marked degraded, and
                                # stored later; 1s or more
  # password: "…"               # PostgreSQL: the user's password; a secret, also as        TOCSIN__STORE__PASSWORD
                                # password_file
  # tls: verify-full            # PostgreSQL: encryption; one of disable, prefer, require,  TOCSIN__STORE__TLS
                                # verify-full; default: prefer
  # tls_root_cert: secrets/ca.pem # PostgreSQL: authorities for verify-full; default:       TOCSIN__STORE__TLS_ROOT_CERT
                                # those that Java trusts
  # pool: 8                     # PostgreSQL: connections for reading; one more writes; 1   TOCSIN__STORE__POOL
                                # to 100; default: 4
  # connect_timeout: 5s         # PostgreSQL: whole seconds up to 1m; 1s or more; default:  TOCSIN__STORE__CONNECT_TIMEOUT
                                # 3s
  keep:                         # how long entries stay in the store
    history: 90d                # resolved alerts after their end; 1d to 3650d              TOCSIN__STORE__KEEP__HISTORY
    diagnostics: 14d            # traces, analyses and snapshots; 1d to 3650d               TOCSIN__STORE__KEEP__DIAGNOSTICS
    audit: 400d                 # the audit log; 30d to 3650d                               TOCSIN__STORE__KEEP__AUDIT

# The members and the event bus. Vert.x applications that join receive every alert, see docs/api.md#event-bus.
hazelcast:
  enabled: true                 # false: a bus within this process only                     TOCSIN__HAZELCAST__ENABLED
  cluster_name: tocsin          # members with the same name join                           TOCSIN__HAZELCAST__CLUSTER_NAME
  host: 127.0.0.1               # address to bind; any process that reaches it can join,    TOCSIN__HAZELCAST__HOST
                                # so keep it private
  port: 5701                    # at which members join; 1 to 65535                         TOCSIN__HAZELCAST__PORT
  bus_port: 0                   # of the event bus, on which members exchange telemetry, 0  TOCSIN__HAZELCAST__BUS_PORT
                                # for any free port; set it if a firewall lets single
                                # ports pass; 0 to 65535
  members: ["127.0.0.1:5701"]   # host:port of all members, the same list on each. Without  TOCSIN__HAZELCAST__MEMBERS
                                # an answer this member starts alone. Two or more are also
                                # the expected nodes of the monitored cluster tocsin
  kubernetes:                   # instead of members; set host to the pod's own address (status.podIP)
    # service_dns: tocsin.alerting.svc.cluster.local # a headless service whose addresses   TOCSIN__HAZELCAST__KUBERNETES__SERVICE_DNS
                                # are the members, all at hazelcast.port

# HTTP proxies to receivers, the watchdog, HTTP probes, scraped targets, recovery actions by URL and the OpenID Connect
# provider. What is not set here comes from the variables HTTPS_PROXY, HTTP_PROXY and NO_PROXY, in upper or lower case.
# Needs no restart.
proxy:
  # https: "http://user:password@proxy.example.org:3128" # for https:// addresses; none:    TOCSIN__PROXY__HTTPS
                                # connect directly; a secret, also as https_file
  # http: "http://proxy.example.org:3128" # for http:// addresses; none: connect directly;  TOCSIN__PROXY__HTTP
                                # a secret, also as http_file
  # no_proxy: [localhost, .example.org, 10.0.0.0/8] # reached directly: names with their    TOCSIN__PROXY__NO_PROXY
                                # subdomains, addresses, networks, each with :port if it
                                # is for one port; or "*"

# The weekly report, which says who was woken and which alert to fix first; see docs/guides/weekly-report.md. Needs no
# restart.
report:
  # to: [slack]                 # the receivers that get it on Monday; without any, it is   TOCSIN__REPORT__TO
                                # not sent
  # at: "09:30"                 # when it is sent, in time_zone; default: "08:00"           TOCSIN__REPORT__AT

# A heartbeat for an external monitor, which notifies you when it stops. It is sent while readings pass all the way
# through Tocsin, by one member at a time. Needs no restart.
watchdog:
  # url: "https://hc.example.org/ping/…" # is called; required; a secret, also as url_file  TOCSIN__WATCHDOG__URL
  # every: 5m                   # interval; 1s or more; default: 60s                        TOCSIN__WATCHDOG__EVERY

# What readings count as, how many there may be, and whether they are recorded.
telemetry:
  default_ttl: 60s              # how long a message without a ttl of its own counts as     TOCSIN__TELEMETRY__DEFAULT_TTL
                                # fresh; 1s or more
  record: true                  # true: record telemetry for why-not --at, tune and         TOCSIN__TELEMETRY__RECORD
                                # replay; default: false
  # record_dir: data/recordings # folder; default: recordings in --data DIR                 TOCSIN__TELEMETRY__RECORD_DIR
  record_file_mb: 64            # MiB of one file; 1 to 1024                                TOCSIN__TELEMETRY__RECORD_FILE_MB
  record_total_mb: 2048         # MiB of all files, at least two; the oldest are deleted    TOCSIN__TELEMETRY__RECORD_TOTAL_MB
                                # beyond it, and when the disk runs short; 2 to 10000000
  max_clusters: 2000            # monitored clusters; 1 to 1000000                          TOCSIN__TELEMETRY__MAX_CLUSTERS
  max_series: 1000000           # series of all clusters; 1 to 100000000                    TOCSIN__TELEMETRY__MAX_SERIES
  timing_window: 10s            # raw timings of this window become one throughput and its  TOCSIN__TELEMETRY__TIMING_WINDOW
                                # latency percentiles; 1s to 10m
  info_labels: [prometheus_replica, __replica__] # labels that distinguish no series, such  TOCSIN__TELEMETRY__INFO_LABELS
                                # as version

  # Short-lived nodes: silence means that they are gone.
  transient_nodes:
    # pods:                     # any name
    #   node: web-*             # names of nodes; set it, labels or both; default: "*"      TOCSIN__TELEMETRY__TRANSIENT_NODES__NAME__NODE
    #   labels: [kind=pod]      # labels that a reading of the node must have               TOCSIN__TELEMETRY__TRANSIENT_NODES__NAME__LABELS
    #   after: 0s               # how long it must be silent to count as gone; 0s: it       TOCSIN__TELEMETRY__TRANSIENT_NODES__NAME__AFTER
                                # never counts as down; 0s or more

# Sources of telemetry. The files in the folder exporters/ beside this file map the metrics of known exporters.
collect:
  host:                         # CPU, memory, disks and network of this host; of the container, where it has limits
    enabled: true               # whether this host is monitored                            TOCSIN__COLLECT__HOST__ENABLED
    every: 5s                   # interval; 1s or more                                      TOCSIN__COLLECT__HOST__EVERY
    cluster: default            # monitored cluster that the host belongs to                TOCSIN__COLLECT__HOST__CLUSTER
    # node: web-1               # name of the node; default: this host's name               TOCSIN__COLLECT__HOST__NODE
  http:                         # POST /api/v1/telemetry
    enabled: true               # whether it is accepted                                    TOCSIN__COLLECT__HTTP__ENABLED
    max_body: 4194304           # bytes; 1024 to 268435456                                  TOCSIN__COLLECT__HTTP__MAX_BODY
    max_messages: 10000         # messages in one request; 1 to 1000000                     TOCSIN__COLLECT__HTTP__MAX_MESSAGES
  bus:                          # the event bus address tocsin.telemetry
    enabled: true               # whether it is accepted                                    TOCSIN__COLLECT__BUS__ENABLED
  alertmanager:                 # alerts of Prometheus and others that post to an Alertmanager, and the webhooks of
                                # Alertmanager and Grafana; the limits of collect.http apply
    enabled: true               # whether they are accepted                                 TOCSIN__COLLECT__ALERTMANAGER__ENABLED
    heartbeats: [Watchdog]      # alerts that fire all the time                             TOCSIN__COLLECT__ALERTMANAGER__HEARTBEATS
  push:                         # Prometheus' remote write at POST /api/v1/write, OpenTelemetry at POST /v1/metrics
    enabled: true               # whether they are accepted                                 TOCSIN__COLLECT__PUSH__ENABLED
    max_body: 16777216          # bytes after decompression; 1024 to 268435456              TOCSIN__COLLECT__PUSH__MAX_BODY
    max_samples: 100000         # samples in one request; 1 to 10000000                     TOCSIN__COLLECT__PUSH__MAX_SAMPLES
    resource_labels: [service.name] # attributes of OpenTelemetry resources that become     TOCSIN__COLLECT__PUSH__RESOURCE_LABELS
                                # labels
  mapping:                      # labels that name the node and the cluster in what other monitoring systems send; the
                                # first one present counts
    node: [node, instance, host.name] # of instance only the host counts: web-1 of          TOCSIN__COLLECT__MAPPING__NODE
                                # web-1:9100
    cluster: [cluster]          # without one of them, the cluster is default               TOCSIN__COLLECT__MAPPING__CLUSTER
    # names: {10.0.0.5: web-1}  # nodes by other names that such systems have for them      TOCSIN__COLLECT__MAPPING__NAMES__NAME

  # Jobs that check in when they finish, with an alert when they do not; see docs/sources.md. Jobs need no entry here;
  # an entry takes precedence over the parameters of their calls. Needs no restart.
  checkins:
    # backup-db:                # any name
    #   every: 1d               # interval, 10s to 366d; or cron                            TOCSIN__COLLECT__CHECKINS__NAME__EVERY
    #   cron: "0 3 * * mon-fri" # times as in a crontab                                     TOCSIN__COLLECT__CHECKINS__NAME__CRON
    #   zone: Europe/Vienna     # time zone of the job; default: UTC for cron               TOCSIN__COLLECT__CHECKINS__NAME__ZONE
    #   grace: 1h               # how late it may be; default: 1h, or the interval if that  TOCSIN__COLLECT__CHECKINS__NAME__GRACE
                                # is shorter
    #   node: db1               # node of its alert                                         TOCSIN__COLLECT__CHECKINS__NAME__NODE
    #   cluster: default        # monitored cluster                                         TOCSIN__COLLECT__CHECKINS__NAME__CLUSTER
    #   severity: warning       # of its alert: info, warning or critical; default:         TOCSIN__COLLECT__CHECKINS__NAME__SEVERITY
                                # warning
    #   labels: {team: db}      # of its alerts and its node, see docs/guides/labels.md     TOCSIN__COLLECT__CHECKINS__NAME__LABELS__TEAM

  # Periodic checks from this process, each with exactly one of http, tcp, dns, command and nagios. Each reports a
  # health_check with the name of the probe, and the health of its component: degraded after a failure, unhealthy from
  # the third failure in a row, from the fourth if no connection comes about. Needs no restart.
  probes:
    # store-http:               # any name
    #   node: n1                # node that is checked; required                            TOCSIN__COLLECT__PROBES__NAME__NODE
    #   component: store        # component that is checked; required; default: with        TOCSIN__COLLECT__PROBES__NAME__COMPONENT
                                # nagios the name of the probe
    #   cluster: default        # monitored cluster                                         TOCSIN__COLLECT__PROBES__NAME__CLUSTER
    #   every: 10s              # interval; 1s or more                                      TOCSIN__COLLECT__PROBES__NAME__EVERY
    #   timeout: 2s             # up to every; 1ms or more; default: 2s, with nagios 10s,   TOCSIN__COLLECT__PROBES__NAME__TIMEOUT
                                # or every if shorter
    #   labels: {team: db}      # of its alerts and its node, see docs/guides/labels.md     TOCSIN__COLLECT__PROBES__NAME__LABELS__TEAM
    #   tcp: "n1:1113"          # host:port that must accept connections                    TOCSIN__COLLECT__PROBES__NAME__TCP
    #   dns: store.internal     # name that must resolve                                    TOCSIN__COLLECT__PROBES__NAME__DNS
    #   expect: 10.0.0.7        # with dns: address that must be in the answer              TOCSIN__COLLECT__PROBES__NAME__EXPECT
    #   command: [/usr/local/bin/backup-age, --max, 26h] # must exit with 0; runs without   TOCSIN__COLLECT__PROBES__NAME__COMMAND
                                # a shell
    #   nagios: [/usr/lib/nagios/plugins/check_disk, -w, 20%, -c, 10%, -p, /] # a plugin,   TOCSIN__COLLECT__PROBES__NAME__NAGIOS
                                # see docs/sources.md#nagios-plugins
    #   http: "http://n1:2113/health/live" # a GET; http://user:p%40ss@n1/ logs in; a       TOCSIN__COLLECT__PROBES__NAME__HTTP
                                # secret, also as http_file
    #   status: 204             # with http: expected status; 100 to 599; default: any of   TOCSIN__COLLECT__PROBES__NAME__STATUS
                                # 200 to 299
    #   body: ok|ready          # with http: regular expression that the body contains      TOCSIN__COLLECT__PROBES__NAME__BODY
    #   tls:                    # with https or tcp: PEM files; servers are always verified. A tcp probe uses TLS if
                                # this is set, also to just true. See docs/sources.md#certificates
    #     ca: secrets/ca.pem    # authorities; default: those that Java trusts              TOCSIN__COLLECT__PROBES__NAME__TLS__CA
    #     cert: secrets/tocsin.crt # certificate of this client                             TOCSIN__COLLECT__PROBES__NAME__TLS__CERT
    #     key: secrets/tocsin.key # its private key                                         TOCSIN__COLLECT__PROBES__NAME__TLS__KEY
    #     server_name: web      # name in the server's certificate; default: the host       TOCSIN__COLLECT__PROBES__NAME__TLS__SERVER_NAME
    #   headers: {X-Tenant: shop} # of the request; each value is a secret, and NAME_file   TOCSIN__COLLECT__PROBES__NAME__HEADERS__X_TENANT
                                # names a file that contains it

  # Prometheus endpoints that this process scrapes, by the name of the job; see docs/prometheus.md#scrape-exporters.
  # Needs no restart.
  scrape:
    # node:                     # any name
    #   targets: ["web-1:9100"] # host:port, host or URL each                               TOCSIN__COLLECT__SCRAPE__NAME__TARGETS
    #   files: [targets/*.yaml] # as file_sd_configs reads them                             TOCSIN__COLLECT__SCRAPE__NAME__FILES
    #   dns: ["web.internal:9100"] # each address is a target; without a port: the name of  TOCSIN__COLLECT__SCRAPE__NAME__DNS
                                # SRV records
    #   http_sd:                # a server lists the targets, as for http_sd_configs; its log-in is not sent to targets
    #     url: "https://cmdb/targets" # one URL or a list; required                         TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__URL
    #     every: 1m             # interval; 5s or more                                      TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__EVERY
    #     headers: {X-Tenant: shop} # of the request; each value is a secret, and           TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__HEADERS__X_TENANT
                                # NAME_file names a file that contains it
    #     username: tocsin      # for basic authentication                                  TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__USERNAME
    #     password: "…"         # of username; a secret, also as password_file              TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__PASSWORD
    #     token: "…"            # a bearer token, instead of username; a secret, also as    TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__TOKEN
                                # token_file
    #     tls:                  # PEM files; servers are always verified
    #       ca: secrets/ca.pem  # authorities; default: those that Java trusts              TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__TLS__CA
    #       cert: secrets/tocsin.crt # certificate of this client                           TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__TLS__CERT
    #       key: secrets/tocsin.key # its private key                                       TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__TLS__KEY
    #       server_name: web    # name in the server's certificate; default: the host       TOCSIN__COLLECT__SCRAPE__NAME__HTTP_SD__TLS__SERVER_NAME
    #   every: 15s              # interval; 1s or more                                      TOCSIN__COLLECT__SCRAPE__NAME__EVERY
    #   timeout: 10s            # up to every; 1ms or more; default: 10s, or every if       TOCSIN__COLLECT__SCRAPE__NAME__TIMEOUT
                                # shorter
    #   scheme: http            # unless the target is a URL; one of http, https            TOCSIN__COLLECT__SCRAPE__NAME__SCHEME
    #   path: /metrics          # may have a query                                          TOCSIN__COLLECT__SCRAPE__NAME__PATH
    #   labels: {rack: r1}      # of all samples and of the node                            TOCSIN__COLLECT__SCRAPE__NAME__LABELS__RACK
    #   honor_labels: false     # true: labels of the target's own replace them             TOCSIN__COLLECT__SCRAPE__NAME__HONOR_LABELS
    #   honor_timestamps: true  # false: samples are of the time of the scrape              TOCSIN__COLLECT__SCRAPE__NAME__HONOR_TIMESTAMPS
    #   fallback_scrape_protocol: PrometheusText0.0.4 # the format of an answer with a      TOCSIN__COLLECT__SCRAPE__NAME__FALLBACK_SCRAPE_PROTOCOL
                                # wrong Content-Type; one of PrometheusText0.0.4,
                                # PrometheusText1.0.0, OpenMetricsText0.0.1,
                                # OpenMetricsText1.0.0
    #   drop: [go_*]            # names of metrics that are not wanted                      TOCSIN__COLLECT__SCRAPE__NAME__DROP
    #   body_size_limit: 16777216 # bytes; 1024 to 268435456                                TOCSIN__COLLECT__SCRAPE__NAME__BODY_SIZE_LIMIT
    #   sample_limit: 50000     # samples of a target; 1 to 1000000                         TOCSIN__COLLECT__SCRAPE__NAME__SAMPLE_LIMIT
    #   label_limit: 64         # labels of a sample; 1 to 64                               TOCSIN__COLLECT__SCRAPE__NAME__LABEL_LIMIT
    #   label_name_length_limit: 256 # characters; 1 to 256                                 TOCSIN__COLLECT__SCRAPE__NAME__LABEL_NAME_LENGTH_LIMIT
    #   label_value_length_limit: 4096 # characters; 1 to 4096                              TOCSIN__COLLECT__SCRAPE__NAME__LABEL_VALUE_LENGTH_LIMIT
    #   headers: {X-Tenant: shop} # of the request; each value is a secret, and NAME_file   TOCSIN__COLLECT__SCRAPE__NAME__HEADERS__X_TENANT
                                # names a file that contains it
    #   username: tocsin        # for basic authentication                                  TOCSIN__COLLECT__SCRAPE__NAME__USERNAME
    #   password: "…"           # of username; a secret, also as password_file              TOCSIN__COLLECT__SCRAPE__NAME__PASSWORD
    #   token: "…"              # a bearer token, instead of username; a secret, also as    TOCSIN__COLLECT__SCRAPE__NAME__TOKEN
                                # token_file
    #   tls:                    # PEM files; servers are always verified
    #     ca: secrets/ca.pem    # authorities; default: those that Java trusts              TOCSIN__COLLECT__SCRAPE__NAME__TLS__CA
    #     cert: secrets/tocsin.crt # certificate of this client                             TOCSIN__COLLECT__SCRAPE__NAME__TLS__CERT
    #     key: secrets/tocsin.key # its private key                                         TOCSIN__COLLECT__SCRAPE__NAME__TLS__KEY
    #     server_name: web      # name in the server's certificate; default: the host       TOCSIN__COLLECT__SCRAPE__NAME__TLS__SERVER_NAME

  # Expressions that a server with Prometheus' query API evaluates; each result is a reading with the name of its query.
  # See docs/guides/queries.md. Needs no restart.
  queries:
    # checkout_p99_seconds:     # any name
    #   url: "http://prometheus:9090" # of the server, without /api/v1/query; required      TOCSIN__COLLECT__QUERIES__NAME__URL
    #   expr: "max(up)"         # without its threshold; required                           TOCSIN__COLLECT__QUERIES__NAME__EXPR
    #   every: 1m               # interval; 1s to 6h                                        TOCSIN__COLLECT__QUERIES__NAME__EVERY
    #   timeout: 30s            # up to every; 1ms or more; default: 30s, or every if       TOCSIN__COLLECT__QUERIES__NAME__TIMEOUT
                                # shorter
    #   offset: 0s              # how far in the past it is evaluated; 0s to 1h             TOCSIN__COLLECT__QUERIES__NAME__OFFSET
    #   labels: {team: shop}    # of all results and of its own alerts                      TOCSIN__COLLECT__QUERIES__NAME__LABELS__TEAM
    #   result_limit: 1000      # results of an answer; 1 to 10000                          TOCSIN__COLLECT__QUERIES__NAME__RESULT_LIMIT
    #   body_size_limit: 4194304 # bytes; 1024 to 67108864                                  TOCSIN__COLLECT__QUERIES__NAME__BODY_SIZE_LIMIT
    #   headers: {X-Tenant: shop} # of the request; each value is a secret, and NAME_file   TOCSIN__COLLECT__QUERIES__NAME__HEADERS__X_TENANT
                                # names a file that contains it
    #   username: tocsin        # for basic authentication                                  TOCSIN__COLLECT__QUERIES__NAME__USERNAME
    #   password: "…"           # of username; a secret, also as password_file              TOCSIN__COLLECT__QUERIES__NAME__PASSWORD
    #   token: "…"              # a bearer token, instead of username; a secret, also as    TOCSIN__COLLECT__QUERIES__NAME__TOKEN
                                # token_file
    #   tls:                    # PEM files; servers are always verified
    #     ca: secrets/ca.pem    # authorities; default: those that Java trusts              TOCSIN__COLLECT__QUERIES__NAME__TLS__CA
    #     cert: secrets/tocsin.crt # certificate of this client                             TOCSIN__COLLECT__QUERIES__NAME__TLS__CERT
    #     key: secrets/tocsin.key # its private key                                         TOCSIN__COLLECT__QUERIES__NAME__TLS__KEY
    #     server_name: web      # name in the server's certificate; default: the host       TOCSIN__COLLECT__QUERIES__NAME__TLS__SERVER_NAME

# Where notifications are sent; see docs/notifications.md. The routing rules refer to these names, and skip those that
# are not configured here; log always exists. A receiver can have any name, and takes the keys shown for log. Needs no
# restart.
receivers:
  # log:                        # the log of the process
  #   type: log                 # log, mail, slack, pagerduty or webhook; default: the      TOCSIN__RECEIVERS__NAME__TYPE
                                # name
  #   routed_like: slack        # it also gets what rules route to this name, even without  TOCSIN__RECEIVERS__NAME__ROUTED_LIKE
                                # such a receiver
  #   like: mail                # takes the keys that are not set here from this receiver,  TOCSIN__RECEIVERS__NAME__LIKE
                                # except routed_like
  # mail:                       # by SMTP
  #   server: "smtp.example.org:587" # host:port; required                                  TOCSIN__RECEIVERS__NAME__SERVER
  #   encryption: starttls      # none on loopback only; one of starttls, tls, none;        TOCSIN__RECEIVERS__NAME__ENCRYPTION
                                # default: tls for port 465, none on loopback, else
                                # starttls
  #   ca: secrets/mail-ca.pem   # authorities of the server; default: those that Java       TOCSIN__RECEIVERS__NAME__CA
                                # trusts
  #   user: tocsin              # account at the server                                     TOCSIN__RECEIVERS__NAME__USER
  #   password: "…"             # of user; a secret, also as password_file                  TOCSIN__RECEIVERS__NAME__PASSWORD
  #   oauth:                    # instead of password, for Microsoft 365 and Google
  #     tenant: example.onmicrosoft.com # Microsoft 365: the id or a domain of the          TOCSIN__RECEIVERS__NAME__OAUTH__TENANT
                                # directory
  #     client_id: "…"          # without service_account: the application; required        TOCSIN__RECEIVERS__NAME__OAUTH__CLIENT_ID
  #     client_secret: "…"      # with client_id; required; a secret, also as               TOCSIN__RECEIVERS__NAME__OAUTH__CLIENT_SECRET
                                # client_secret_file
  #     refresh_token: "…"      # a Google account, with client_id; a secret, also as       TOCSIN__RECEIVERS__NAME__OAUTH__REFRESH_TOKEN
                                # refresh_token_file
  #     service_account: "…"    # Google Workspace: the JSON key, instead of the keys       TOCSIN__RECEIVERS__NAME__OAUTH__SERVICE_ACCOUNT
                                # above; a secret, also as service_account_file
  #     token_url: "https://login.example.org/token" # gives tokens; default: that of       TOCSIN__RECEIVERS__NAME__OAUTH__TOKEN_URL
                                # Microsoft or Google
  #     scope: "…"              # what tokens are for; default: that for SMTP at Microsoft  TOCSIN__RECEIVERS__NAME__OAUTH__SCOPE
                                # or Google
  #   from: Tocsin <tocsin@example.org> # the sender; required                              TOCSIN__RECEIVERS__NAME__FROM
  #   to: [oncall@example.org]  # the recipients; required                                  TOCSIN__RECEIVERS__NAME__TO
  #   allow_http: true          # whether its addresses may be http:// to another host,     TOCSIN__RECEIVERS__NAME__ALLOW_HTTP
                                # which sends alerts and secrets unencrypted; default:
                                # false
  #   allowed: [db, web]        # the values of a label that its target has, as in          TOCSIN__RECEIVERS__NAME__ALLOWED
                                # channel: "#{{label.team}}"; see
                                # docs/notifications.md#a-channel-for-each-team
  #   default: "#alerts"        # with allowed: the target of alerts with another value or  TOCSIN__RECEIVERS__NAME__DEFAULT
                                # none
  #   link: "https://tocsin.example.org" # base URL of links; none: no links; default:      TOCSIN__RECEIVERS__NAME__LINK
                                # http.link
  #   title: "[prod] {{title}}" # a template, see                                           TOCSIN__RECEIVERS__NAME__TITLE
                                # docs/notifications.md#change-the-wording; also as
                                # title_file
  #   text: "{{message}} in {{cluster}}" # a template; also as text_file                    TOCSIN__RECEIVERS__NAME__TEXT
  #   time_zone: Asia/Tokyo     # of its readers; default: that of its person or rota,      TOCSIN__RECEIVERS__NAME__TIME_ZONE
                                # else time_zone
  #   job_output: true          # whether messages have the end of a failed job's output;   TOCSIN__RECEIVERS__NAME__JOB_OUTPUT
                                # default: true for mail, else false
  # slack:                      # by an incoming webhook or an app; as above: allow_http, allowed, default, link, title,
                                # text, time_zone, job_output
  #   url: "https://hooks.slack.com/services/…" # without token: the incoming webhook;      TOCSIN__RECEIVERS__NAME__URL
                                # required; a secret, also as url_file
  #   token: "xoxb-…"           # without url: the bot token of an app; required; a         TOCSIN__RECEIVERS__NAME__TOKEN
                                # secret, also as token_file
  #   channel: C0123456789      # the id of the channel, or "#name"; optional with url,     TOCSIN__RECEIVERS__NAME__CHANNEL
                                # where only legacy webhooks follow it; required
  #   api: "https://slack.com/api" # with token: Slack's Web API                            TOCSIN__RECEIVERS__NAME__API
  #   app_token: "xapp-…"       # with token: buttons to answer, by Socket Mode; a secret,  TOCSIN__RECEIVERS__NAME__APP_TOKEN
                                # also as app_token_file
  #   signing_secret: "…"       # the same, if Slack reaches POST /api/v1/slack/actions; a  TOCSIN__RECEIVERS__NAME__SIGNING_SECRET
                                # secret, also as signing_secret_file
  #   accounts: {U012ABC: ann}  # accounts of people by their id at Slack                   TOCSIN__RECEIVERS__NAME__ACCOUNTS__U012ABC
  # pagerduty:                  # by the Events API; as above: allow_http, allowed, default, link, title, text,
                                # time_zone, job_output
  #   routing_key: "…"          # the integration's key, 32 characters; required; a         TOCSIN__RECEIVERS__NAME__ROUTING_KEY
                                # secret, also as routing_key_file
  #   url: "https://events.pagerduty.com/v2/enqueue" # takes the events                     TOCSIN__RECEIVERS__NAME__URL
  #   webhook_secret: "…"       # with it, answers in PagerDuty count here; a secret, also  TOCSIN__RECEIVERS__NAME__WEBHOOK_SECRET
                                # as webhook_secret_file
  #   api_key: "…"              # a read-only REST key, to find the alerts of any           TOCSIN__RECEIVERS__NAME__API_KEY
                                # incident; a secret, also as api_key_file
  #   api: "https://api.pagerduty.com" # the REST API; by default that of the EU if url is  TOCSIN__RECEIVERS__NAME__API
  #   accounts: {PABC123: ann}  # accounts of people by their id at PagerDuty               TOCSIN__RECEIVERS__NAME__ACCOUNTS__PABC123
  # webhook:                    # any service that takes HTTP requests, see
                                # docs/notifications.md#phones-and-chat-services; as above: allow_http, allowed,
                                # default, link, title, text, time_zone, job_output
  #   preset: ntfy              # the service, if it needs no body; one of alertmanager,    TOCSIN__RECEIVERS__NAME__PRESET
                                # apprise, discord, google-chat, gotify, matrix,
                                # mattermost, ntfy, opsgenie, pushover, teams, telegram
  #   url: "https://ntfy.sh/…"  # takes the messages; required; a secret, also as url_file  TOCSIN__RECEIVERS__NAME__URL
  #   method: POST              # of the request; one of POST, PUT, PATCH                   TOCSIN__RECEIVERS__NAME__METHOD
  #   body: '{"text": "{{title}}"}' # a template, as headers are; also as body_file;        TOCSIN__RECEIVERS__NAME__BODY
                                # default: that of the preset
  #   format: plain             # how the service reads texts; one of plain, markdown,      TOCSIN__RECEIVERS__NAME__FORMAT
                                # html
  #   fields: {team: storage}   # further texts for templates, {{fields.team}}; team_file   TOCSIN__RECEIVERS__NAME__FIELDS__TEAM
                                # reads one from a file
  #   messages_per_minute: 12   # rate limit; 1 to 60000; default: that of the preset       TOCSIN__RECEIVERS__NAME__MESSAGES_PER_MINUTE
  #   messages_per_day: 250     # 0 for no limit, else 10 or more; 0 to 10000000; default:  TOCSIN__RECEIVERS__NAME__MESSAGES_PER_DAY
                                # 250 at ntfy.sh, else 0
  #   signing_key: "…"          # signs each message, at least 24 random characters; a      TOCSIN__RECEIVERS__NAME__SIGNING_KEY
                                # secret, also as signing_key_file
  #   headers: {X-Tenant: shop} # of the request; each value is a secret, and NAME_file     TOCSIN__RECEIVERS__NAME__HEADERS__X_TENANT
                                # names a file that contains it

# Who is on call when; see docs/alerts.md. Rules name rotas and people as they name receivers; the shipped ones escalate
# to oncall and manager. Needs no restart.
oncall:
  # zone: Europe/Vienna         # of hand-overs and hours; default: rules.zone              TOCSIN__ONCALL__ZONE
  calls_for: critical           # the lowest severity that calls, unless a way has "if      TOCSIN__ONCALL__CALLS_FOR
                                # SEVERITY"; one of info, warning, critical; default: info
  quiet_hours: "22:00-07:00"    # warnings wait then, by the clock of each person; not      TOCSIN__ONCALL__QUIET_HOURS
                                # those about silent monitoring, or without a known
                                # severity; default: none
  shift_notices: true           # whether people are told of their shifts and of changes    TOCSIN__ONCALL__SHIFT_NOTICES
                                # to them; default: false
  # country_codes: ["+43", "+49"] # with which the numbers that people enter themselves     TOCSIN__ONCALL__COUNTRY_CODES
                                # may begin; default: all

  # People, and how they are notified.
  people:
    # ann:                      # any name
    #   receivers: [ann-phone, ann-mail after 5m] # in order; the second only if no one     TOCSIN__ONCALL__PEOPLE__NAME__RECEIVERS
                                # acknowledges within 5m, 1h at most
    #   phone: "+43 660 1234567" # for sms and call                                         TOCSIN__ONCALL__PEOPLE__NAME__PHONE
    #   ways: [push, sms after 2m, call after 5m every 10m] # each until an                 TOCSIN__ONCALL__PEOPLE__NAME__WAYS
                                # acknowledgement; "if critical" or "if warning" at the
                                # end of one leaves out lesser alerts; default: these,
                                # without every
    #   quiet_hours: "22:00-07:00" # warnings wait then; or none; default:                  TOCSIN__ONCALL__PEOPLE__NAME__QUIET_HOURS
                                # oncall.quiet_hours
    #   time_zone: Asia/Tokyo   # of hours and messages; default: oncall.zone if set, else  TOCSIN__ONCALL__PEOPLE__NAME__TIME_ZONE
                                # time_zone

  # Rotas, by the names that rules use.
  rotas:
    # oncall:                   # any name
    #   layers: [{people: [ann, bob]}] # instead of the following keys: a list of entries with them; a later one wins
                                # while it applies
    #   people: [ann, bob]      # who take turns; required                                  TOCSIN__ONCALL__ROTAS__NAME__PEOPLE
    #   every: 1w               # length of a shift: 1h to 52w, 1mo to 12mo; default: 1w,   TOCSIN__ONCALL__ROTAS__NAME__EVERY
                                # or 1mo for a hand-over in the month
    #   handover: "mon 09:00"   # when shifts begin, also "first mon 09:00"; default:       TOCSIN__ONCALL__ROTAS__NAME__HANDOVER
                                # "09:00"
    #   from: 2026-12-21        # the first shift of the first person; default: counted     TOCSIN__ONCALL__ROTAS__NAME__FROM
                                # from 2024-01-01
    #   restrict: "mon-fri 09:00-17:00" # hours in which it applies, or a list; default:    TOCSIN__ONCALL__ROTAS__NAME__RESTRICT
                                # always

# Calls and SMS to the people under oncall.people. Needs no restart.
phone:
  # provider: twilio            # the service; one of twilio; default: twilio               TOCSIN__PHONE__PROVIDER
  # account_sid: AC00000000000000000000000000000000 # of the account at Twilio; required    TOCSIN__PHONE__ACCOUNT_SID
  # auth_token: "…"             # logs in, and proves Twilio's callbacks; required unless   TOCSIN__PHONE__AUTH_TOKEN
                                # there is an API key and callback_url is none; a secret,
                                # also as auth_token_file
  # api_key_sid: SK00000000000000000000000000000000 # logs in instead of auth_token         TOCSIN__PHONE__API_KEY_SID
  # api_key_secret: "…"         # of api_key_sid; a secret, also as api_key_secret_file     TOCSIN__PHONE__API_KEY_SECRET
  # from: "+15551234567"        # a number of the account; required for calls, and for SMS  TOCSIN__PHONE__FROM
                                # that have no sender of their own
  # sms_from: Tocsin            # the sender of SMS: a number of the account, or a name,    TOCSIN__PHONE__SMS_FROM
                                # which takes no replies; default: from
  # messaging_service_sid: MG00000000000000000000000000000000 # sends the SMS, and chooses  TOCSIN__PHONE__MESSAGING_SERVICE_SID
                                # their sender unless sms_from is set
  # link: "https://tocsin.example.org" # where phones reach Tocsin; none: an SMS has no     TOCSIN__PHONE__LINK
                                # link; default: http.link
  # callback_url: "https://hooks.example.org" # where the provider reaches Tocsin; none:    TOCSIN__PHONE__CALLBACK_URL
                                # keys and replies do not work; default: link
  # calls_per_hour: 10          # to one person; beyond it, only critical alerts call; 1    TOCSIN__PHONE__CALLS_PER_HOUR
                                # to 200; default: 6
  # sms_per_hour: 30            # to one person; the first SMS about a critical alert is    TOCSIN__PHONE__SMS_PER_HOUR
                                # never held back; 1 to 200; default: 20
  # api: "https://api.dublin.ie1.twilio.com" # of the provider; default:                    TOCSIN__PHONE__API
                                # "https://api.twilio.com"

# Notifications on the devices of the people under oncall; see docs/notifications.md#push-from-tocsin. Needs no restart.
push:
  enabled: true                 # whether people can switch them on and get them            TOCSIN__PUSH__ENABLED
  # contact: "mailto:ops@example.org" # at which the operators of push services reach you;  TOCSIN__PUSH__CONTACT
                                # default: the https address of the page
  # services: ["https://push.example.org"] # hosts that may be called beside those of       TOCSIN__PUSH__SERVICES
                                # Google, Apple, Mozilla and Microsoft

# Recurring times in which receivers are not notified of some alerts; see docs/alerts.md#silences-and-maintenance. Needs
# no restart.
maintenance:
  # backup:                     # any name
  #   days: [sat, sun]          # on which it begins; default: [mon, tue, wed, thu, fri,    TOCSIN__MAINTENANCE__NAME__DAYS
                                # sat, sun]
  #   from: "22:00"             # by the wall clock of the zone; required                   TOCSIN__MAINTENANCE__NAME__FROM
  #   until: "02:30"            # on the next day unless later than from; required; also    TOCSIN__MAINTENANCE__NAME__UNTIL
                                # as to
  #   zone: Europe/Vienna       # time zone; default: rules.zone                            TOCSIN__MAINTENANCE__NAME__ZONE
  #   matchers: [node=n3]       # which alerts                                              TOCSIN__MAINTENANCE__NAME__MATCHERS
  #   message: weekly backup    # the reason; also as comment                               TOCSIN__MAINTENANCE__NAME__MESSAGE

# Actions that rules can run by their names when an alert fires, each with command or url; see
# docs/rules.md#recovery-actions. Needs no restart.
recovery:
  # restart-store:              # any name
  #   text: restarted store     # what it does, for messages; default: ran NAME             TOCSIN__RECOVERY__NAME__TEXT
  #   nodes: [store-*]          # it runs for alerts about these; default: all              TOCSIN__RECOVERY__NAME__NODES
  #   timeout: 1m               # time limit; 1s to 1h                                      TOCSIN__RECOVERY__NAME__TIMEOUT
  #   dry_run: false            # true: only note what would run                            TOCSIN__RECOVERY__NAME__DRY_RUN
  #   command: [/usr/local/bin/restart, store] # program and arguments, run without a       TOCSIN__RECOVERY__NAME__COMMAND
                                # shell
  #   url: "https://hooks.example.org/…" # gets a POST; a secret, also as url_file          TOCSIN__RECOVERY__NAME__URL
  #   headers: {X-Tenant: shop} # of the request; each value is a secret, and NAME_file     TOCSIN__RECOVERY__NAME__HEADERS__X_TENANT
                                # names a file that contains it

# The monitored clusters. Quorum rules evaluate only those that are listed here.
clusters:
  # main:                       # any name
  #   nodes: [n1, n2, n3]       # expected nodes                                            TOCSIN__CLUSTERS__NAME__NODES
  #   quorum: 2                 # up to the number of nodes; 1 or more; default: the        TOCSIN__CLUSTERS__NAME__QUORUM
                                # majority
