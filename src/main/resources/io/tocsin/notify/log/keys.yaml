# The keys of a receiver of type log. The head of io/tocsin/config/keys.yaml explains the attributes.
section: receivers
kinds:
  log: {about: the log of the process}
