# The keys of a probe that runs a command. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.probes
before: http
keys:
  command:
    {type: command, example: [/usr/local/bin/backup-age, --max, 26h], about: must exit with 0; runs without a shell,
     nonempty: "write the program and its arguments, such as [pgrep, nginx]"}
