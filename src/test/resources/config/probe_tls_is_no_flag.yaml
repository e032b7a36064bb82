# expect: 4:52: collect.probes.p.tls: "yes" is neither true nor false
collect:
  probes:
    p: {node: n1, component: store, tcp: "n1:993", tls: yes}
