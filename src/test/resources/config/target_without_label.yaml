# expect: 3:26: receivers.slack.allowed: needs a label such as {{label.team}} in one of the keys address, channel, to, url, url_file, routing_key_file
receivers:
  slack: {token: xoxb-1, allowed: [db], channel: C123}
