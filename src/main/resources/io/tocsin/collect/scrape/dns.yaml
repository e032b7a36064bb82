# The keys of discovery by DNS. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.scrape
before: every
keys:
  dns: {list: true, example: ["web.internal:9100"], about: "each address is a target; without a port: the name of SRV records"}
