# postfix_exporter.
# docs/reference/mappings.md explains the keys.

programs:
  postfix:
    name: Postfix
    metrics: [postfix_up]
    ports: [9154]
    units: [postfix.service, postfix@*.service]
    package: prometheus-postfix-exporter

success_signs: [postfix_up]

# Nobody waits for a mail in these histograms, and one that is retried may take days.
background: [postfix_*]

# The exporter counts the queue anew for each scrape, so the buckets of this histogram are gauges.
# Mail that is older than 1,000 seconds has had its first retry, which gets it past greylisting. Mail on hold does not count.
metric:
  postfix_delayed_mails:
    value: >-
      postfix_showq_message_age_seconds_bucket{queue=~"deferred|active", le="+Inf"}
      - postfix_showq_message_age_seconds_bucket{queue=~"deferred|active", le=~"1000([.]0)?"}

  postfix_untried_mails:
    value: >-
      postfix_showq_message_age_seconds_bucket{queue=~"incoming|maildrop", le="+Inf"}
      - postfix_showq_message_age_seconds_bucket{queue=~"incoming|maildrop", le=~"1000([.]0)?"}
