# The keys of discovery by HTTP. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.scrape
before: every
keys:
  http_sd:
    about: a server lists the targets, as for http_sd_configs; its log-in is not sent to targets
    include: [headers, login]
    keys:
      url:
        {list: or_one, example: "https://cmdb/targets", required: write the address that lists the targets, field: urls,
         about: one URL or a list}
      every: {type: duration, default: 1m, min: 5s, about: interval}
