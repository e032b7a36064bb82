# expect: 2:1: receivers.slack.url: unknown key; a dot stands for a level, so indent slack below receivers, or write receivers: {slack: {url: …}}
receivers.slack.url: https://hooks.slack.com/services/SECRETMARK
