# Telegram, https://core.telegram.org/bots/api#sendmessage: up to 4,096 characters beside the tags
content_type: application/json
format: html
fields:
  chat: write the id of the chat, such as "-1001234567890"
body: |
  {
    "chat_id": "{{fields.chat}}",
    {{#fields.message_thread_id}}"message_thread_id": "{{fields.message_thread_id}}", {{/fields.message_thread_id}}"parse_mode": "HTML",
    "text": "{{emoji}} <b>{{title}}</b>\n{{text}}{{#link}}\n<a href=\"{{link}}\">Open in Tocsin</a>{{/link}}{{#answer_link}} · <a href=\"{{answer_link}}\">{{answer_label}}</a>{{/answer_link}}{{#runbook_link}} · <a href=\"{{runbook_link}}\">Runbook</a>{{/runbook_link}}",
    "link_preview_options": {"is_disabled": true}
  }
fallback: |
  {"chat_id": "{{fields.chat}}", {{#fields.message_thread_id}}"message_thread_id": "{{fields.message_thread_id}}", {{/fields.message_thread_id}}"text": "{{{emoji}}} {{{title}}}\n{{{text}}}"}
accepted: '"ok"\s*:\s*true'
# a group that has become a supergroup answers 400 with its new id, https://core.telegram.org/bots/api#responseparameters
moved:
  field: chat
  to: /parameters/migrate_to_chat_id
limits:
  source: https://core.telegram.org/bots/faq#my-bot-is-hitting-limits-how-do-i-avoid-this, for a group
  messages: 20
  seconds: 60
