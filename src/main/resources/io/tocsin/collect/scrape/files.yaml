# The keys of discovery by files. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.scrape
before: every
keys:
  files:
    {list: true, example: [targets/*.yaml], pattern: '([^*]*/)?[^/]*', about: as file_sd_configs reads them,
     invalid: "has a * in the name of a folder; allowed: in that of a file"}
