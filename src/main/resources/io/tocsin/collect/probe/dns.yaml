# The keys of a DNS probe. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.probes
before: http
keys:
  dns: {example: store.internal, about: name that must resolve}
  expect: {example: 10.0.0.7, about: "with dns: address that must be in the answer"}
