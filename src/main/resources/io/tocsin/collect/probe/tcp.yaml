# The keys of a TCP probe. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.probes
before: http
keys:
  tcp: {type: host_port, example: "n1:1113", about: "host:port that must accept connections"}
