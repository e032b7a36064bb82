# Pushover, https://pushover.net/api: a title has up to 250 characters, a message 1,024; EmergencyPriority.java adds the priority
content_type: application/x-www-form-urlencoded
format: plain
push: true
fields:
  token: write the API token of an application from https://pushover.net/apps/build, or its file as token_file
  user: write the key of a user or a group
body: "token={{fields.token}}&user={{fields.user}}&title={{emoji}}+{{title}}&message={{text}}{{#answer_link}}&url={{answer_link}}&url_title={{answer_label}}{{/answer_link}}{{^answer_link}}{{#link}}&url={{link}}&url_title=Open+in+Tocsin{{/link}}{{/answer_link}}"
fallback: "token={{fields.token}}&user={{fields.user}}&message={{emoji}}+{{title}}"
accepted: '"status"\s*:\s*1\b'
# a wrong key, a user without a device, and the 429 with which the messages of a month are used up
refused:
  statuses: [429]
  answer: '"(token|user)"\s*:\s*"invalid"|no active devices'
# Pushover repeats a message 50 times at most
emergency:
  retry_seconds: 60
  expire_seconds: 3000
limits:
  source: https://pushover.net/api#limits and https://pushover.net/api#friendly; the rate is chosen for a phone
  messages: 20
  seconds: 60
  text_bytes: 1000
  pause_seconds: 5
