# Matrix, https://spec.matrix.org/latest/client-server-api/: an event has up to 65,536 bytes; with an empty m.mentions nobody is
# mentioned, and an m.notice would notify nobody
content_type: application/json
format: html
fields:
  room: write the id of the room, such as "!abc123:example.org"
  token: write the access token of a user who has joined the room, or its file as token_file
transaction_path: /_matrix/client/v3/rooms/{{fields.room}}/send/m.room.message/
headers:
  Authorization: "Bearer {{fields.token}}"
body: |
  {
    "msgtype": "m.text",
    "body": "{{{emoji}}} {{{title}}}\n{{{text}}}{{#link}}\nOpen in Tocsin: {{link}}{{/link}}{{#answer_link}}\n{{answer_label}}: {{answer_link}}{{/answer_link}}{{#runbook_link}}\nRunbook: {{runbook_link}}{{/runbook_link}}",
    "format": "org.matrix.custom.html",
    "formatted_body": "{{emoji}} <b>{{title}}</b>{{#lines}}<br>{{.}}{{/lines}}{{#link}}<br><a href=\"{{link}}\">Open in Tocsin</a>{{/link}}{{#answer_link}} · <a href=\"{{answer_link}}\">{{answer_label}}</a>{{/answer_link}}{{#runbook_link}} · <a href=\"{{runbook_link}}\">Runbook</a>{{/runbook_link}}",
    "m.mentions": {}
  }
fallback: |
  {"msgtype": "m.text", "body": "{{{emoji}}} {{{title}}}\n{{{text}}}", "m.mentions": {}}
accepted: '"event_id"'
limits:
  source: none; chosen for the default of the server Synapse
  messages: 12
  seconds: 60
