# The configuration of Fleet.java, which fills in what stands in angle brackets and appends the section phone.
time_zone: Europe/Vienna
rules: {zone: Europe/Vienna}
accounts: {users_file: "<folder>/users", tokens_file: "<folder>/tokens"}
collect:
  host: {node: tocsin-1.vie.example.org}
  scrape:
    node: {files: ["<folder>/targets.json"], every: 30s, timeout: 5s}
  probes:
    shop:
      node: shop.example.org
      component: site
      http: "https://127.0.0.1:<shop>/"
      tls: {ca: "<folder>/ca.pem", server_name: shop.example.org}
      every: 30s
      timeout: 30s
      labels: {team: web, env: prod}
    blog:
      {node: blog.example.org, component: site, http: "http://127.0.0.1:<blog>/", every: 30s, timeout: 30s,
       labels: {team: web, env: prod}}
    pgbouncer:
      {node: db-primary-02.vie.example.org, component: pgbouncer, tcp: "127.0.0.1:<blog>", every: 30s, timeout: 30s,
       labels: {team: db}}
  queries:
    checkout_p99_seconds: {url: "<queries>", expr: max(checkout_p99_seconds), every: 30s, labels: {team: web}}
  checkins:
    backup-db: {every: 7d, node: db-backup-01.vie.example.org, labels: {team: db}}
    sitemap: {every: 30d, labels: {team: web}}
receivers:
  slack: {url: "<slack>"}
  db-chat: {type: slack, url: "<db-chat>"}
  web-chat: {type: slack, url: "<web-chat>"}
  mail: {server: "127.0.0.1:<smtp>", from: tocsin@example.org, to: [ops@example.org], routed_like: slack}
  ann-ntfy: {type: webhook, preset: ntfy, url: "<ann>"}
  bob-ntfy: {type: webhook, preset: ntfy, url: "<bob>"}
  cem-ntfy: {type: webhook, preset: ntfy, url: "<cem>"}
  dora-ntfy: {type: webhook, preset: ntfy, url: "<dora>"}
oncall:
  zone: Europe/Vienna
  people:
    ann: {receivers: [ann-ntfy], phone: "+436601000001", ways: [sms after 2m, call after 10m]}
    bob: {receivers: [bob-ntfy], phone: "+436601000002", ways: [sms after 2m, call after 10m]}
    cem: {receivers: [cem-ntfy], phone: "+436601000003", ways: [sms after 2m, call after 10m]}
    dora: {receivers: [dora-ntfy], phone: "+436601000004", ways: [sms after 2m, call after 10m]}
  rotas:
    db-oncall: {people: [ann, bob], handover: "mon 09:00", from: "2026-12-14"}
    web-oncall: {people: [cem, dora], handover: "mon 09:00", from: "2026-12-14"}
    manager: {people: [dora]}
