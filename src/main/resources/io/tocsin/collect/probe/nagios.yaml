# The keys of a probe that runs a Nagios plugin. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.probes
before: http
keys:
  nagios:
    {type: command, example: [/usr/lib/nagios/plugins/check_disk, -w, 20%, -c, 10%, -p, /],
     nonempty: "write the program and its arguments, such as [/usr/lib/nagios/plugins/check_load]",
     about: "a plugin, see ./tocsin help reference/probes#run-a-nagios-plugin"}
