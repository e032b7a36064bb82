# Declares the keys of the configuration, except those that a kind brings in a file of its own (see below). Reading, errors,
# the page docs/reference/configuration.md and the JSON schema config/tocsin.schema.json follow from these files; checks
# across keys are in the readers of the features.
# After a change, write both files anew with ./tocsin config reference --markdown and ./tocsin config schema.
#
# A key has these attributes, all optional but about:
#   about      its meaning, with the unit
#   type       a constant of ValueType in lower case; default: text
#   list       true: a list of such values; or_one: a text with blanks or commas is one value too
#   secret     true: never shown, and KEY_file can name a file with it
#   default    the value if none is set; the reference has it without a #, unless there is an example
#   otherwise  the default in words, if there is none or a reader computes it
#   example    the value in the reference
#   min, max   the range of a number or duration
#   one_of     the allowed values, which users may write in any letter case
#   words      other words with a meaning in the value, such as none, for which the same holds
#   pattern    a regular expression for the value, or for the names of a map
#   invalid    the error for a value that type, one_of or pattern refuses, with {value}, {length}, {allowed} and {hint}
#   required   what to write; follows "is missing; "
#   nonempty   what a list must have; follows "is empty; "
#   distinct   true: a list has no value twice
#   synonym    another name of the key
#   field      the component of the settings record; default: the name in camel case
#   skippable  true: a start goes on without this key, or a part of it, if it has a mistake
#   reload     true: a reload puts it, and all below it, in force; not within an entry
# A section has:
#   type       flag: true or false may stand instead of its keys
#   keys       its keys
#   include    groups of "shared" whose keys follow its own
#   entry      an example of a name, if users choose names below it and each entry has the keys
#   names      personal: such names can have letters of any script; any: they are not checked
#   internal   true: Tocsin adds the section itself, so reference and schema leave it out
#   kinds      further keys of an entry, by the value of its key type
#   by_label   of a kind of receiver: the keys, as users write them, whose value can have a label such as {{label.team}}
#
# A kind, such as a type of receiver, has a file in its own resource folder and is listed in io.tocsin.config.Kinds. The file has:
#   section    the dotted key of the section that it adds to; default: the top level
#   kinds      what it adds to the kinds of that section; or
#   keys       what it adds to the keys of that section, and the first of them is the name of the kind
#   before     the key of the section before which these keys stand in the reference; default: at the end
# In the about of such a section or of one of its keys, {kinds or} and {kinds and} stand for the names of the kinds: a, b or c.

shared:
  headers:
    headers:
      {type: headers, example: {X-Tenant: shop}, about: "of the request; each value is a secret, and NAME_file names a file
       that contains it"}
  tls_client:
    ca: {type: pem, example: secrets/ca.pem, otherwise: those that Java trusts, about: authorities}
    cert: {type: pem, example: secrets/tocsin.crt, about: certificate of this client}
    key: {type: pem, example: secrets/tocsin.key, about: its private key}
    server_name: {example: web, otherwise: the host, about: name in the server's certificate}
  login:
    username: {example: tocsin, about: for basic authentication}
    password: {secret: true, about: of username}
    token: {secret: true, about: "a bearer token, instead of username"}
    tls:
      about: PEM files; servers are always verified
      include: [tls_client]
  message:
    allowed:
      {list: true, example: [db, web], about: "the values of a label that its target has, as in channel: \"#{{label.team}}\"; see
       ./tocsin help reference/receivers#a-target-from-a-label"}
    default: {list: or_one, example: "#alerts", about: "with allowed: the target of alerts with another value or none"}
    link:
      {example: "https://tocsin.example.org", words: [none], otherwise: http.link, about: "base URL of links; none: no links"}
    title:
      {type: template, example: "[prod] {{title}}", about: "a template, see ./tocsin help reference/templates"}
    text: {type: template, example: "{{message}} in {{cluster}}", about: a template}
    time_zone:
      {type: zone, example: Asia/Tokyo, otherwise: "that of its person or rota, else time_zone", field: zone, about: of its readers}
    job_output:
      {type: flag, default: false, example: true, otherwise: "true for mail, else false", about: whether messages have the end of
       a failed job's output}
    send_resolved: {type: flag, default: true, example: false, about: whether it is notified when an alert resolves}
  plain_http:
    allow_http:
      {type: flag, default: false, example: true, about: "whether its addresses may be http:// to another host, which sends
       alerts and secrets unencrypted"}
  layer:
    people: {list: or_one, example: [ann, bob], required: "list who takes turns, such as [ann, bob]", about: who take turns}
    every:
      {example: 1w, otherwise: "1w, or 1mo for a hand-over in the month", about: "length of a shift: 1h to 52w, 1mo to 12mo"}
    handover: {default: "09:00", example: "mon 09:00", about: 'when shifts begin, also "first mon 09:00"'}
    from: {example: "2026-12-21", otherwise: counted from 2024-01-01, about: the first shift of the first person}
    restrict: {list: or_one, example: "mon-fri 09:00-17:00", otherwise: always, about: "hours in which it applies, or a list"}
  reading:
    value: {about: the value itself}
    per: {about: what the value of a metric is divided by}
    used: {about: what is in use}
    free: {about: what is left}
    total: {about: what there is}
    total_if: {about: total counts only while this is above 0}
    active: {about: no reading while this is 0}
    read_only: {about: no reading of what was always full while this is not 0}
    labels: {type: map, about: the labels that distinguish the readings}
    one_per: {about: a label in which only one reading has a value}
    datasets: {about: conditions on the labels of ZFS}
    except: {list: true, about: conditions on the labels of series that are left out}

configuration:
  defaults:
    {type: number, example: 4, otherwise: none, min: 1, max: 4, skippable: true, reload: true, about: "has no effect, so remove it"}

  http:
    about: The API and the web UI.
    keys:
      host: {default: 127.0.0.1, about: address to bind}
      port: {type: number, default: 8626, min: 0, max: 65535, about: 0 for any free port}
      link:
        {example: "https://tocsin.example.org", words: [none], otherwise: the address of host and port, skippable: true, reload: true,
         about: "where people open Tocsin, the base URL of the links in all notifications; none: no links"}
      allow_anonymous:
        {type: flag, default: false, about: "true: bind an address that other hosts reach although there are no accounts"}
      intake_limit:
        {type: number, min: 0, max: 1000000, example: 200, otherwise: "0 on loopback, 200 on other addresses",
         skippable: true, about: "telemetry requests per second that one client may send, 0 for no limit"}
      trusted_proxies:
        {list: true, example: [10.0.0.5, "fd00::/8"], skippable: true, about: "reverse proxies, addresses or
         networks: limits and the audit log use the client's address in their X-Forwarded-For, and the session
         cookie is Secure if they say that the client uses HTTPS"}
      answer_links:
        {type: duration, default: 24h, min: 0s, max: 30d, about: "how long people can respond by the link in a notification without a
         log-in, 0s for no such link"}
      tls:
        about: with cert and key the API uses https; changed files are reloaded
        keys:
          cert: {type: pem, example: secrets/tls.crt, about: "certificate chain, PEM"}
          key: {type: pem, example: secrets/tls.key, about: "private key, PEM"}

  accounts:
    about: Users with passwords and programs with tokens. If one of the two files or oidc is set, every request needs an
      account. See ./tocsin help accounts.
    keys:
      users_file: {type: path, example: secrets/users, field: users, about: written by ./tocsin user add}
      tokens_file: {type: path, example: secrets/tokens, field: tokens, about: written by ./tocsin token create}
      session_key:
        {secret: true, pattern: '[\s\S]{32,}', otherwise: generated once in --data DIR,
         invalid: "is too short; allowed: 32 characters or more, such as the output of openssl rand -hex 32",
         about: "signs sessions and links; 32 characters or more, the same on all members"}
      session: {type: duration, default: 12h, min: 1m, skippable: true, about: how long a log-in lasts}
      oidc:
        about: log in at an OpenID Connect provider
        keys:
          issuer:
            {type: url, example: "https://login.example.org/realms/ops", about: has /.well-known/openid-configuration below it,
             required: "write the provider's https://… without /.well-known/…"}
          client_id:
            {example: tocsin, required: write the id that the provider has for Tocsin,
             about: how the provider knows Tocsin}
          client_secret: {secret: true, otherwise: "none, a public client", about: Tocsin's password there}
          label: {example: Example, otherwise: the issuer's host, about: 'the log-in page shows "Log in with …"'}
          redirect:
            {example: "https://tocsin.example.org/login/oidc/callback", otherwise: the address that the browser uses,
             about: where the provider sends the browser back}
          scopes: {list: true, default: [openid, profile, email], about: openid is always among them}
          ca: {type: pem, example: secrets/ca.pem, otherwise: those that Java trusts, about: authorities of the provider}
          user:
            {default: preferred_username, field: userClaim, about: "claim with the user's name; without it the verified mail
             address"}
          roles:
            about: 'the values of a claim that give each role; "*": everyone'
            keys:
              claim: {default: groups, about: "a claim, or a path such as realm_access.roles"}
              admin: {list: true, example: [ops-admins], about: values that give the role admin}
              responder: {list: true, example: [ops], about: values that give the role responder}
              viewer: {list: true, example: ["*"], about: values that give the role viewer}
          teams:
            about: "values of that claim that give the role responder only for their own alerts, see ./tocsin help operations/users#let-a-team-change-only-its-own-alerts"
            entry: web-team
            names: any
            keys:
              matchers:
                {type: matcher, list: true, example: [team=web], nonempty: "set matchers such as [team=web]",
                 about: what its users may change}

  rules:
    about: The rules, see ./tocsin help rules.md.
    keys:
      path: {type: path, default: rules, about: "folder, also --rules DIR"}
      stale_after:
        {type: duration, default: 24h, min: 1m, skippable: true, about: a source without data for this long is removed and
         its alerts resolve unless one is critical}
      watch:
        {type: flag, default: true, skippable: true, about: "reload saved rules and configuration; false: on SIGHUP and ./tocsin reload only"}
      share:
        {type: flag, default: true, about: "an edit of the rules on one member takes effect on all, through their database; see
         ./tocsin help guides/share-rules"}
      zone:
        {type: zone, default: UTC, example: UTC, otherwise: "time_zone, or else UTC", skippable: true, reload: true, about: "of the hours in
         rules, routing tables, rotas and maintenance windows"}
      stuck_after:
        {type: duration, default: 10s, min: 1s, skippable: true, about: a rule that has not returned for this long is
         quarantined and its thread replaced}

  rehearse:
    {type: flag, default: true, skippable: true, about: "has no effect; accepted so that older files still load"}

  time_zone:
    {type: zone, example: Europe/Vienna, otherwise: rules.zone, skippable: true, reload: true, about: "of times in commands and messages, and
     of all hours that name no zone, except the schedules of cron jobs;
     in a message, that of the receiver, its person or its rota comes first"}

  holidays:
    {list: true, example: [2026-12-25, 2027-01-01], otherwise: none, skippable: true, reload: true, about: "public holidays; in the hours of
     rotas and routing tables, each date counts as a Sunday, and holiday selects just these dates"}

  store:
    about: Storage of alerts, acknowledgements and notifications. Several members need PostgreSQL, see
      ./tocsin help clustering#postgresql.
    keys:
      url:
        {type: database, example: "sqlite:data/tocsin.db", otherwise: tocsin.db in --data DIR,
         about: "sqlite:FILE, or postgresql://user@host:5432/database"}
      degraded_after:
        {type: duration, default: 5s, min: 1s, about: "if the store cannot be written for this long, notifications are sent
         first, marked degraded, and stored later"}
      password: {secret: true, about: "PostgreSQL: the user's password"}
      tls:
        {one_of: [disable, prefer, require, verify-full], default: prefer, example: verify-full,
         invalid: '"{value}" is not allowed{hint}', about: "PostgreSQL: encryption; a new installation must set it for a
         database on another host"}
      tls_root_cert:
        {type: pem, example: secrets/ca.pem, otherwise: those that Java trusts, field: rootCert,
         about: "PostgreSQL: authorities for verify-full"}
      pool: {type: number, default: 4, min: 1, max: 100, example: 8, about: "PostgreSQL: connections for reading; one more writes"}
      connect_timeout: {type: duration, default: 3s, min: 1s, example: 5s, about: "PostgreSQL: whole seconds up to 1m"}
      keep:
        about: how long entries stay in the store
        keys:
          history: {type: duration, default: 90d, min: 1d, max: 3650d, about: resolved alerts after their end}
          diagnostics: {type: duration, default: 14d, min: 1d, max: 3650d, about: "traces, analyses and snapshots"}
          audit: {type: duration, default: 400d, min: 30d, max: 3650d, about: the audit log}

  hazelcast:
    about: The members and the event bus. Vert.x applications that join receive every alert, see ./tocsin help api#event-bus.
    keys:
      enabled: {type: flag, default: true, about: "false: a bus within this process only, as a lone member has with accounts and
        without key_file"}
      cluster_name: {default: tocsin, about: members with the same name join}
      host: {default: 127.0.0.1, about: "address to bind; one beyond loopback needs key_file"}
      key_file:
        {type: path, example: secrets/members.pem, about: "written by ./tocsin key create, the same on all members and
         applications. Only those who have it can join, and both ports are encrypted"}
      port: {type: number, default: 5701, min: 1, max: 65535, about: at which members join}
      bus_port:
        {type: number, default: 0, min: 0, max: 65535, about: "of the event bus, on which members exchange telemetry, 0 for any
         free port; set it if a firewall lets single ports pass"}
      members:
        {type: host_port, list: true, distinct: true, default: ["127.0.0.1:5701"],
         invalid: "{value} is not a host and port; write host:port, port 1 to 65535",
         about: "host:port of all members, the same list on each. If none responds, this member starts alone. Two or more are
         also the expected nodes of the monitored cluster tocsin"}
      kubernetes:
        about: instead of members; set host to the pod's own address (status.podIP)
        keys:
          service_dns:
            {example: tocsin.alerting.svc.cluster.local, about: "a headless service whose addresses are the members, all at
             hazelcast.port", pattern: '(?=.{1,253}$)\w[\w-]{0,62}(\.\w[\w-]{0,62})*\.?',
             invalid: "{value} is not a service name; write SERVICE.NAMESPACE.svc.cluster.local"}

  proxy:
    about: HTTP proxies to receivers, the watchdog, HTTP probes, scraped targets, recovery actions by URL and the OpenID Connect
      provider. What is not set here comes from the variables HTTPS_PROXY, HTTP_PROXY and NO_PROXY, in upper or lower case.
    skippable: true
    reload: true
    keys:
      https:
        {secret: true, words: [none], example: "http://user:password@proxy.example.org:3128",
         about: "for https:// addresses; none: connect directly"}
      http:
        {secret: true, words: [none], example: "http://proxy.example.org:3128", about: "for http:// addresses; none: connect directly"}
      no_proxy:
        {list: true, example: [localhost, .example.org, 10.0.0.0/8], about: 'reached directly: names with their subdomains,
         addresses, networks, each with :port if it is for one port; or "*"'}

  report:
    about: The weekly report, which says who was woken and which alert to fix first; see ./tocsin help guides/history.
    skippable: true
    reload: true
    keys:
      to: {list: true, example: [slack], about: "the receivers that get it on Monday; without any, it is not sent"}
      at: {type: time, default: "08:00", example: "09:30", about: "when it is sent, in time_zone"}

  watchdog:
    about: A heartbeat for an external monitor, which notifies you when it stops. It is sent while readings pass all the way
      through Tocsin, by one member at a time.
    skippable: true
    reload: true
    keys:
      url: {type: url, secret: true, example: "https://hc.example.org/ping/…", required: write the URL to call, about: is called}
      every: {type: duration, default: 60s, min: 1s, example: 5m, about: interval}
      needs_delivery: {type: flag, default: true, about: no heartbeat is sent while the attempts to page a critical alert have failed for 90 seconds}

  telemetry:
    about: What readings count as, how many there may be, and whether they are recorded.
    skippable: true
    keys:
      default_ttl: {type: duration, default: 60s, min: 1s, about: how long a message without a ttl of its own counts as fresh}
      record:
        {type: flag, default: true, field: enabled, about: "true: record telemetry for why-not --at, tune and
         replay"}
      record_dir: {type: path, example: data/recordings, otherwise: recordings in --data DIR, field: folder, about: folder}
      record_file_mb: {type: number, default: 64, min: 1, max: 1024, field: fileMb, about: MiB of one file}
      record_total_mb:
        {type: number, default: 2048, min: 2, max: 10000000, field: totalMb, about: "MiB of all files, at least two; the oldest
         are deleted beyond it, and when the disk runs short"}
      max_clusters: {type: number, default: 2000, min: 1, max: 1000000, about: monitored clusters}
      max_series: {type: number, default: 1000000, min: 1, max: 100000000, about: series of all clusters}
      timing_window:
        {type: duration, default: 10s, min: 1s, max: 10m, about: raw timings of this window become one throughput and its
         latency percentiles}
      info_labels:
        {list: true, distinct: true, default: [prometheus_replica, __replica__], about: "labels that distinguish no series,
         such as version"}
      transient_nodes:
        about: "Short-lived nodes: silence means that they are gone."
        entry: pods
        keys:
          node: {default: "*", example: web-*, about: "names of nodes; set it, labels or both"}
          labels:
            {list: true, example: [kind=pod], pattern: '[^=]+=[\s\S]*', about: labels that a reading of the node must have,
             invalid: '"{value}" is not a label; allowed: name=value, such as kind=pod'}
          after:
            {type: duration, default: 0s, min: 0s, about: "how long its data must be missing to count as gone; 0s: it never counts as down"}

  collect:
    about: Sources of telemetry. The files in the folder exporters/ beside this file map the metrics of known exporters.
    skippable: true
    keys:
      host:
        about: CPU, memory, disks and network of this host; of the container, where it has limits
        keys:
          enabled: {type: flag, default: true, about: whether this host is monitored}
          every: {type: duration, default: 5s, min: 1s, about: interval}
          cluster: {default: default, about: monitored cluster that the host belongs to}
          node: {example: web-1, otherwise: this host's name, about: name of the node}
      http:
        about: POST /api/v1/telemetry
        keys:
          enabled: {type: flag, default: true, about: whether it is accepted}
          max_body: {type: number, default: 4194304, min: 1024, max: 268435456, about: bytes}
          max_messages: {type: number, default: 10000, min: 1, max: 1000000, about: messages in one request}
      bus:
        about: the event bus address tocsin.telemetry
        keys:
          enabled: {type: flag, default: true, about: whether it is accepted}
      alertmanager:
        about: alerts of Prometheus and others that post to an Alertmanager, and the webhooks of Alertmanager and Grafana; the
          limits of collect.http apply
        keys:
          enabled: {type: flag, default: true, about: whether they are accepted}
          heartbeats: {list: true, default: [Watchdog], about: alerts that fire all the time}
      push:
        about: Prometheus' remote write at POST /api/v1/write, OpenTelemetry at POST /v1/metrics
        keys:
          enabled: {type: flag, default: true, about: whether they are accepted}
          max_body: {type: number, default: 16777216, min: 1024, max: 268435456, about: bytes after decompression}
          max_samples: {type: number, default: 100000, min: 1, max: 10000000, about: samples in one request}
          resource_labels: {list: true, default: [service.name], about: attributes of OpenTelemetry resources that become labels}
      mapping:
        about: labels that name the node and the cluster in what other monitoring systems send; the first one present counts
        keys:
          node: {list: true, default: [node, instance, host.name], about: "of instance only the host counts: web-1 of web-1:9100"}
          cluster: {list: true, default: [cluster], about: "without one of them, the cluster is default"}
          names: {type: map, example: {10.0.0.5: web-1}, about: nodes by other names that such systems have for them}
      checkins:
        about: Jobs that check in when they finish, with an alert when they do not; see ./tocsin help sources. Jobs need no entry
          here; an entry takes precedence over the parameters of their calls.
        entry: backup-db
        reload: true
        keys:
          every: {example: 1d, about: "interval, 10s to 366d; or cron"}
          cron: {example: "0 3 * * mon-fri", about: times as in a crontab}
          zone: {example: Europe/Vienna, otherwise: UTC for cron, about: time zone of the job}
          grace: {example: 1h, otherwise: "1h, or the interval if that is shorter", about: how late it may be}
          node: {example: db1, about: node of its alert}
          cluster: {example: default, about: monitored cluster}
          severity: {example: warning, words: [info, warning, critical], otherwise: warning, about: "of its alert: info, warning or critical"}
          labels:
            {type: map, example: {team: db}, pattern: '[a-zA-Z_]\w*', about: "of its alerts and its node, see ./tocsin help guides/labels",
             invalid: "is not a label name; allowed: letters, digits and _"}
      webhooks:
        about: Addresses to which other services post their alerts as any JSON; see ./tocsin help guides/cloud-alerts. A field is a JSON
          pointer, a text with pointers in braces, or a list of these, of which the first counts that finds something.
        entry: billing
        reload: true
        keys:
          preset: {one_of: [cloudwatch, azure, azure-activity, google, sentry], example: cloudwatch, about: "gives the keys below that are not set"}
          key: {list: or_one, example: /incident/id, about: "tells the alerts of the webhook apart; or preset"}
          message: {list: or_one, example: /incident/title, otherwise: the key, about: what the alert says}
          details: {list: or_one, example: /incident/reason, about: "each one that finds something is added to the message"}
          severity:
            {list: or_one, example: /incident/level, otherwise: critical, about: "also a fixed one: critical, warning or info"}
          node: {list: or_one, example: /incident/host, about: "node of the alert, also a fixed one"}
          link: {list: or_one, example: /incident/url, about: https address of the alert at its sender}
          time: {list: or_one, example: /incident/updated_at, about: "when it happened, so that an older body is ignored"}
          group: {list: or_one, example: /incident/rule, about: "only alerts with the same one share a message or an incident"}
          labels:
            {type: map, example: {team: billing}, pattern: '[a-zA-Z_]\w*', about: "of its alerts, each fixed or a pointer",
             invalid: "is not a label name; allowed: letters, digits and _"}
          started_if:
            {type: json, list: or_one, example: {/incident/state: open}, otherwise: every body that is no end,
             about: "pointers, each with a value or a list of values; or a list of such conditions, of which one has to hold"}
          ended_if: {type: json, list: or_one, example: {/incident/state: closed}, about: the same for the end of an alert}
          ignored_if: {type: json, list: or_one, example: {/incident/kind: comment}, about: the same for a body that is to start nothing}
          ends_after:
            {type: duration, min: 1m, max: 366d, example: 4h, otherwise: never,
             about: "ends an alert so long after its latest start, for a sender that sends no end"}
      probes:
        about: "Periodic checks from this process, each with exactly one of {kinds and}. Each reports a
          health_check with the name of the probe, and the health of its component: degraded after a failure, unhealthy from
          the third failure in a row, from the fourth if no connection comes about."
        entry: store-http
        reload: true
        include: [headers]
        keys:
          node: {example: n1, required: name the node that it checks, about: node that is checked}
          component:
            {example: store, required: name the component that it checks, otherwise: with nagios the name of the probe,
             about: component that is checked}
          cluster: {default: default, about: monitored cluster}
          every: {type: duration, default: 10s, min: 1s, about: interval}
          timeout:
            {type: duration, min: 1ms, example: 2s, about: up to every,
             otherwise: "2s; 10s with http or nagios; every if shorter"}
          labels:
            {type: map, example: {team: db}, pattern: '[a-zA-Z_]\w*', about: "of its alerts and its node, see ./tocsin help guides/labels",
             invalid: "is not a label name; allowed: letters, digits and _"}
          tls:
            type: flag
            about: "with https or tcp: PEM files; servers are always verified. A tcp probe uses TLS if this is set, also to
              just true. See ./tocsin help guides/certificates"
            include: [tls_client]
      scrape:
        about: Prometheus endpoints that this process scrapes, by the name of the job; see ./tocsin help guides/node-exporter.
        entry: node
        reload: true
        include: [headers, login]
        keys:
          targets: {list: true, example: ["web-1:9100"], about: "host:port, host or URL each"}
          every: {type: duration, default: 15s, min: 1s, about: interval}
          timeout: {type: duration, min: 1ms, example: 10s, otherwise: "10s, or every if shorter", about: up to every}
          scheme: {one_of: [http, https], default: http, invalid: is neither http nor https, about: unless the target is a URL}
          path: {default: /metrics, about: may have a query}
          labels:
            {type: map, example: {rack: r1}, pattern: '[a-zA-Z_]\w*', about: of all samples and of the node,
             invalid: "is not a label name; allowed: letters, digits and _"}
          honor_labels: {type: flag, default: false, about: "true: labels of the target's own replace them"}
          honor_timestamps: {type: flag, default: true, about: "false: samples are of the time of the scrape"}
          fallback_scrape_protocol:
            {one_of: [PrometheusText0.0.4, PrometheusText1.0.0, OpenMetricsText0.0.1, OpenMetricsText1.0.0],
             example: PrometheusText0.0.4, field: fallbackProtocol,
             invalid: '"{value}" is not a format that Tocsin reads; allowed: {allowed}',
             about: the format of a response with a wrong Content-Type}
          drop: {list: true, example: [go_*], about: "names of metrics that are not wanted, or selectors with matchers in braces"}
          body_size_limit: {type: number, default: 16777216, min: 1024, max: 268435456, field: body, about: bytes}
          sample_limit: {type: number, default: 200000, min: 1, max: 1000000, about: samples of a target}
          label_limit: {type: number, default: 64, min: 1, max: 64, about: labels of a sample}
          label_name_length_limit: {type: number, default: 256, min: 1, max: 256, field: labelName, about: characters}
          label_value_length_limit: {type: number, default: 4096, min: 1, max: 4096, field: labelValue, about: characters}
      queries:
        about: Expressions that a server with Prometheus' query API evaluates; each result is a reading with the name of its query.
          See ./tocsin help guides/queries.
        entry: checkout_p99_seconds
        reload: true
        include: [headers, login]
        keys:
          url:
            {example: "http://prometheus:9090", required: "write the address of the server, such as http://prometheus:9090",
             about: "of the server, without /api/v1/query"}
          expr:
            {type: lines, example: "max(up)", required: "write the expression, without its threshold",
             about: without its threshold}
          every: {type: duration, default: 1m, min: 1s, max: 6h, about: interval}
          timeout: {type: duration, min: 1ms, example: 30s, otherwise: "30s, or every if shorter", about: up to every}
          offset: {type: duration, default: 0s, min: 0s, max: 1h, about: how far in the past it is evaluated}
          labels:
            {type: map, example: {team: shop}, pattern: '[a-zA-Z_]\w*', about: of all results and of its own alerts,
             invalid: "is not a label name; allowed: letters, digits and _"}
          allow_empty: {type: flag, default: false, about: "true: no results are no problem"}
          harmless_warnings:
            {list: true, example: [is deprecated], about: "a warning of the server that contains one of these texts does not make its response partial"}
          result_limit: {type: number, default: 1000, min: 1, max: 10000, about: results of a response}
          body_size_limit: {type: number, default: 4194304, min: 1024, max: 67108864, about: bytes}

  receivers:
    about: Where notifications are sent; see ./tocsin help notifications. The routing rules refer to these names, and skip those that
      are not configured here; log always exists. A receiver can have any name, and takes type, alerts, routed_like and like.
    skippable: true
    reload: true
    entry: ops
    names: personal
    keys:
      type: {example: log, otherwise: the name, about: "{kinds or}"}
      alerts:
        {one_of: [critical, critical_and_warnings, critical_and_daytime_warnings], example: critical, about: "which alerts it gets,
         unless a row of a routing table takes them; see ./tocsin help notifications#which-alerts-a-receiver-gets"}
      routed_like: {example: slack, about: "it also gets what rules route to this name, even without such a receiver"}
      like: {example: mail, about: "takes the keys that are not set here from this receiver, except alerts and routed_like"}

  oncall:
    about: Who is on call when; see ./tocsin help alerts.md. Rules name rotas and people as they name receivers; the default ones escalate
      to oncall and manager.
    skippable: true
    reload: true
    keys:
      zone: {type: zone, example: Europe/Vienna, otherwise: rules.zone, about: of hand-overs and hours}
      calls_for:
        {one_of: [info, warning, critical], default: critical, about: "the lowest severity that calls, unless a
         contact method has \"if SEVERITY\""}
      quiet_hours:
        {default: "22:00-07:00", words: [none], about: "warnings wait then, by the clock of each person, unless it is none;
         not those about monitoring that has stopped, or without a known severity"}
      ack_for:
        {type: duration, min: 1m, max: 30d, example: 4h, otherwise: no limit, about: "how long an acknowledgement lasts unless it names a
         duration; then the escalation resumes"}
      shift_notices: {type: flag, default: true, about: whether people are told of their shifts and of changes to them}
      country_codes:
        {list: true, example: ["+43", "+49"], otherwise: those of the numbers in use, about: with which the numbers that people enter themselves may begin}
      people:
        about: People, and how they are notified.
        entry: ann
        names: personal
        keys:
          receivers:
            {list: or_one, example: [ann-phone, ann-mail after 5m], about: "in order; the second only if no one acknowledges within
             5m, 1h at most"}
          phone: {type: phone, example: "+43 660 1234567", about: for sms and call}
          ways:
            {words: [push, sms, call], list: or_one, example: [push, sms after 2m, call after 5m every 10m], otherwise: "push, sms after 2m, call after 5m",
             about: "the contact methods, each until an acknowledgement; \"if critical\" or \"if warning\" at the end of one leaves out lesser alerts"}
          quiet_hours: {example: "22:00-07:00", words: [none], otherwise: oncall.quiet_hours, about: "warnings wait then; or none"}
          time_zone: {type: zone, example: Asia/Tokyo, otherwise: "oncall.zone if set, else time_zone", about: of hours and messages}
      rotas:
        about: Rotas, by the names that rules use.
        entry: oncall
        names: personal
        include: [layer]
        keys:
          test_page:
            {type: flag, default: false, about: "whether a person gets a test page before a shift, at most once a week, and is asked to
             respond to it"}
          layers:
            list: true
            include: [layer]
            example: [{people: [ann, bob]}]
            about: "instead of the following keys: a list of entries with them; a later one wins while it applies"

  maintenance:
    about: Recurring times in which receivers are not notified of some alerts; see ./tocsin help alerts#silences-and-maintenance.
    skippable: true
    reload: true
    entry: backup
    keys:
      days:
        {type: day, list: true, default: [mon, tue, wed, thu, fri, sat, sun], example: [sat, sun],
         about: "on which it begins; also holiday, for the dates in holidays",
         nonempty: "name a day such as sun, or leave days out for every day"}
      from: {type: time, example: "22:00", required: 'write a time such as "22:00"', about: by the wall clock of the zone}
      until:
        {type: time, example: "02:30", required: 'write a time such as "22:00"', synonym: to, field: to,
         about: on the next day unless later than from}
      zone: {type: zone, example: Europe/Vienna, otherwise: rules.zone, about: time zone}
      matchers:
        {type: matcher, list: true, example: [node=n3], nonempty: "set matchers such as [node=n3] or [cluster=main]",
         about: which alerts}
      message: {default: "", example: weekly backup, synonym: comment, field: comment, about: the reason}

  recovery:
    about: Actions that rules can run by their names when an alert fires, each with command or url; see
      ./tocsin help guides/recovery-actions.
    skippable: true
    reload: true
    entry: restart-store
    include: [headers]
    keys:
      text: {example: restarted store, otherwise: ran NAME, about: "what it does, for messages"}
      nodes: {list: true, example: [store-*], otherwise: all, about: it runs for alerts about these}
      timeout: {type: duration, default: 1m, min: 1s, max: 1h, about: time limit}
      dry_run: {type: flag, default: false, about: "true: only note what would run"}
      command:
        {type: command, example: [/usr/local/bin/restart, store], about: "program and arguments, run without a shell",
         nonempty: "write the program and its arguments, such as [restart-store, now]"}
      url: {type: url, secret: true, example: "https://hooks.example.org/…", about: gets a POST}

  verticles:
    about: Your own Vert.x verticles, which run in Tocsin's process and use its event bus; see ./tocsin help guides/own-verticle.
    skippable: true
    reload: true
    entry: tickets
    keys:
      jar:
        {type: path, example: plugins/tickets.jar, required: "write the path of the jar, such as plugins/tickets.jar",
         about: "its classes and libraries, without Vert.x; it is redeployed when this file changes"}
      class:
        {example: com.example.TicketVerticle, required: "write the name of the verticle, such as com.example.TicketVerticle",
         about: "the verticle, with its package"}
      config: {type: json, example: {project: OPS}, about: "what its config() returns; any keys, which are never shown"}
      secrets:
        {type: map, secret: true, example: {token: "…"}, about: "further texts of its config(); NAME_file names a file
         that contains one"}

  clusters:
    about: The monitored clusters. Quorum rules evaluate only those that are listed here.
    skippable: true
    entry: main
    keys:
      nodes:
        {list: true, distinct: true, example: [n1, n2, n3], nonempty: "list the nodes of the cluster, such as [n1, n2, n3]",
         about: expected nodes}
      quorum: {type: number, min: 1, example: 2, otherwise: the majority, about: up to the number of nodes}

  exporters:
    about: The files in the folder exporters/ by their names; ./tocsin help reference/mappings describes them.
    internal: true
    skippable: true
    reload: true
    entry: node
    names: any
    keys:
      resource_usage: {entry: disk, include: [reading], about: shares of resources}
      metric: {entry: load, include: [reading], about: numbers}
      throughput: {entry: requests, include: [reading], about: rates}
      health_check: {entry: up, include: [reading], about: checks}
      work:
        about: the kinds of work that a program does, so that its standstill pages
        entry: orders
        keys:
          program: {about: "what the type of its alert begins with, unless that is the name of the file"}
          succeeded: {about: the work that has succeeded}
          failed: {about: the work that has failed or waits at a limit}
          labels: {type: map, about: the labels of the parts that can stop separately}
          except: {list: true, about: conditions on the labels of series that are left out}
      replica:
        about: how far the replicas of a database have got
        keys:
          program: {about: "what the type of its alert begins with, unless that is the name of the file"}
          applied: {about: the position up to which a replica has applied the changes}
          behind: {about: 0 while it has nothing to apply}
          delay: {about: the seconds by which it is meant to be behind}
          labels: {type: map, about: the labels that distinguish replicas}
          except: {list: true, about: conditions on the labels of series that are left out}
      programs:
        about: how tocsin add finds the exporter of each program, by the name of its job
        entry: redis
        keys:
          name: {about: what people call it}
          metrics: {list: true, about: a page with one of these metrics is about it}
          ports: {list: true, about: "the usual ports of its exporter, each with its path unless that is /metrics"}
          units: {list: true, about: the units of systemd in which it runs}
          package: {about: the Debian package with its exporter}
          setup: {about: what else gives it an exporter}
          replaces: {about: a program that is not named if a page fits both}
      counters: {list: true, about: counters whose names do not end with _total}
      gauges: {list: true, about: "gauges that are declared as counters, or whose names end with _count, _sum or _total"}
      drop: {list: true, about: metrics that become no readings of their own}
      keep: {list: true, about: "metrics or selectors that become readings although a mapping drops them"}
      one_per_node: {list: true, about: metrics of an exporter that runs once on a node}
      buckets: {list: true, about: buckets of histograms that are kept as counters}
      background: {list: true, about: histograms and summaries of operations that no caller waits for}
      foreground: {list: true, about: "histograms and summaries of operations that users wait for, so that their latency may page"}
      own_node: {list: true, about: "metrics whose label node is the exporter's own, and becomes exported_node"}
      own_cluster: {list: true, about: the same for the label cluster}
      success_signs: {list: true, about: "gauges that are 0 while the exporter cannot collect, so that no missing series ends"}
      error_signs: {list: true, about: gauges that say the same by any other value than 0}
