# Google Chat, https://developers.google.com/workspace/chat/quickstart/webhooks: texts of cards read some HTML; the thread counts
# only if the address asks for it
content_type: application/json; charset=utf-8
format: html
body: |
  {
    "fallbackText": "{{{emoji}}} {{{title}}}",
    "thread": {"threadKey": "{{id}}"},
    "cardsV2": [{
      "cardId": "alert",
      "card": {"sections": [{"widgets": [
        {"textParagraph": {"text": "{{emoji}} <b>{{title}}</b>{{#lines}}<br>{{.}}{{/lines}}"}}
        {{#link}}
        , {"buttonList": {"buttons": [{{#answer_link}}{"text": "{{answer_label}}", "onClick": {"openLink": {"url": "{{answer_link}}"}}}, {{/answer_link}}{"text": "Open in Tocsin", "onClick": {"openLink": {"url": "{{link}}"}}}]}}
        {{/link}}
        {{#runbook_link}}
        , {"buttonList": {"buttons": [{"text": "Runbook", "onClick": {"openLink": {"url": "{{runbook_link}}"}}}]}}
        {{/runbook_link}}
      ]}]}
    }]
  }
# in a text of its own, <users/all> would mention all
fallback: |
  {"cardsV2": [{"cardId": "alert", "card": {"sections": [{"widgets": [{"textParagraph": {"text": "{{title}}"}}]}]}}]}
accepted: '"name"'
limits:
  source: https://developers.google.com/workspace/chat/limits, for a space
  messages: 1
  seconds: 1
