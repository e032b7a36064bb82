# expect: 4:58: collect.probes.p.tls: cannot be switched off for an https:// address; to trust its certificate, set tls.ca
collect:
  probes:
    p: {node: n1, component: store, http: "https://n1/", tls: false}
