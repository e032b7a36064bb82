# The keys of a TCP probe. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.probes
before: http
keys:
  tcp: {type: host_port, example: "n1:1113", about: "host:port that must accept connections"}
  starttls:
    {one_of: [smtp, imap, postgres], example: smtp,
     about: "with tcp: asks for TLS in this protocol, and watches the certificate. The default timeout is then 10s"}
