# expect: 4:66: collect.probes.p.tls: cannot be switched off with starttls; to trust its certificate, set tls.ca
collect:
  probes:
    p: {node: n1, component: mail, tcp: "n1:25", starttls: smtp, tls: false}
