# Microsoft Teams, a workflow that posts adaptive cards of at most 28 KB; a RichTextBlock reads no Markdown, and
# summary is for the preview on a phone
content_type: application/json
format: plain
body: |
  {
    "type": "message",
    "summary": "{{emoji}} {{title}}",
    "attachments": [{
      "contentType": "application/vnd.microsoft.card.adaptive",
      "contentUrl": null,
      "content": {
        "$schema": "http://adaptivecards.io/schemas/adaptive-card.json",
        "type": "AdaptiveCard",
        "version": "1.4",
        "msteams": {"width": "Full"},
        "body": [
          {"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": "{{emoji}} {{title}}", "weight": "Bolder",
            "color": "{{#critical}}Attention{{/critical}}{{#warning}}Warning{{/warning}}{{#info}}Accent{{/info}}{{#resolved}}{{#unconfirmed}}Accent{{/unconfirmed}}{{^unconfirmed}}Good{{/unconfirmed}}{{/resolved}}"}]}
          {{#lines}}
          , {"type": "RichTextBlock", "spacing": "Small", "inlines": [{"type": "TextRun", "text": "{{.}}"}]}
          {{/lines}}
        ],
        "actions": [{{#answer_link}}{"type": "Action.OpenUrl", "title": "{{answer_label}}", "url": "{{answer_link}}"}, {{/answer_link}}{{#link}}{"type": "Action.OpenUrl", "title": "Open in Tocsin", "url": "{{link}}"}{{#runbook_link}}, {{/runbook_link}}{{/link}}{{#runbook_link}}{"type": "Action.OpenUrl", "title": "Runbook", "url": "{{runbook_link}}"}{{/runbook_link}}]
      }
    }]
  }
fallback: |
  {
    "type": "message",
    "summary": "{{emoji}} {{title}}",
    "attachments": [{
      "contentType": "application/vnd.microsoft.card.adaptive",
      "content": {
        "$schema": "http://adaptivecards.io/schemas/adaptive-card.json",
        "type": "AdaptiveCard",
        "version": "1.2",
        "body": [{"type": "RichTextBlock", "inlines": [{"type": "TextRun", "text": "{{emoji}} {{title}}: {{text}}"}]}]
      }
    }]
  }
note: the workflow posts the card later; its run history shows whether it did
# a workflow answers 202 also for a card that exceeds the limit and is lost
limits:
  source: https://learn.microsoft.com/connectors/teams/#limits, operations of the Flow bot for a connection
  messages: 25
  seconds: 300
