# expect: 4:46: collect.probes.p.tls: is allowed only in a probe with http: or tcp:
collect:
  probes:
    p: {node: n1, component: store, dns: n1, tls: true}
