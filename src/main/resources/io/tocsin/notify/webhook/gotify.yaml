# Gotify, https://gotify.net/docs/msgextras: plain text loads no pictures; the app sounds from priority 4 and pops up from 8
content_type: application/json
format: plain
push: true
fields:
  token: write the token of an application, or its file as token_file
headers:
  X-Gotify-Key: "{{fields.token}}"
body: |
  {
    "title": "{{emoji}} {{title}}",
    "message": "{{text}}{{#link}}\nOpen in Tocsin: {{link}}{{/link}}{{#answer_link}}\n{{answer_label}}: {{answer_link}}{{/answer_link}}{{#runbook_link}}\nRunbook: {{runbook_link}}{{/runbook_link}}",
    "priority": {{#acknowledged_by}}2{{/acknowledged_by}}{{^acknowledged_by}}{{#quiet}}2{{/quiet}}{{^quiet}}{{#critical}}8{{/critical}}{{#warning}}5{{/warning}}{{#info}}2{{/info}}{{#resolved}}2{{/resolved}}{{/quiet}}{{/acknowledged_by}},
    "extras": {
      {{#link}}"client::notification": {"click": {"url": "{{#answer_link}}{{answer_link}}{{/answer_link}}{{^answer_link}}{{link}}{{/answer_link}}"}},{{/link}}
      "client::display": {"contentType": "text/plain"}
    }
  }
fallback: |
  {"message": "{{emoji}} {{title}}\n{{text}}", "priority": {{#critical}}8{{/critical}}{{^critical}}5{{/critical}} }
accepted: '"appid"'
limits:
  source: none; chosen for a phone
  messages: 20
  seconds: 60
