# expect: 4:57: collect.probes.p.tls: has no effect on an http:// address; write https://
collect:
  probes:
    p: {node: n1, component: store, http: "http://n1/", tls: {server_name: web}, follow_redirects: false}
