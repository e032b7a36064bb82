# expect: 3:3: receivers.team.type: is missing; allowed: log, mail, slack, pagerduty, webhook, bus
receivers:
  team:
    url: https://hooks.slack.com/services/SECRETMARK
