# expect: 4:58: collect.probes.p.tls.ca: names a file that does not exist or cannot be read; it must be a PEM file
collect:
  probes:
    p: {node: n1, component: store, tcp: "n1:993", tls: {ca: none.pem}}
