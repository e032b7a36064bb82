# yaml-language-server: $schema=tocsin.schema.json
#
# Tocsin's configuration. Tocsin runs with this file as it is: it monitors this
# host, serves the web UI at http://127.0.0.1:8626 and writes alerts to its log.
#
# Add the examples of the manual at the end. If the file has their section
# already, such as receivers, put the new lines into that section.
#
#   ./tocsin add HOST URL       enters your servers and sites here
#   ./tocsin add ntfy URL       enters a receiver; also slack, teams and others
#   ./tocsin check              finds mistakes, with line and column
#   ./tocsin check --show       prints the active settings
#   ./tocsin config reference   prints every key
#
# The keys are also listed in docs/reference/configuration.md.

# Hours in files, commands and messages are in UTC until you name your zone.
# time_zone: Europe/Vienna
