# The keys of a receiver of type webhook. The head of io/tocsin/config/keys.yaml explains the attributes.
section: receivers
kinds:
  webhook:
    about: any service that takes HTTP requests, see ./tocsin help guides/webhooks
    by_label: [url, url_file]
    include: [headers, plain_http, message]
    keys:
      preset:
        {one_of: [alertmanager, apprise, discord, google-chat, gotify, matrix, mattermost, ntfy, opsgenie, pushover, teams, telegram],
         example: ntfy, about: "the service, if it needs no body"}
      url:
        {type: receiver_url, secret: true, example: "https://ntfy.sh/…", required: write the address that takes the messages,
         about: takes the messages}
      method: {one_of: [POST, PUT, PATCH], default: POST, about: of the request}
      body: {type: template, example: '{"text": "{{title}}"}', otherwise: that of the preset, about: "a template, as headers are"}
      format: {one_of: [plain, markdown, html], example: plain, about: how the service reads texts}
      fields:
        {type: map, secret: true, example: {team: storage}, about: "further texts for templates, {{fields.team}}; team_file
         reads one from a file"}
      groups:
        {list: true, example: ["{alertname}"], otherwise: a message for each alert, about: "with preset alertmanager: the labels
         by which whole groups are sent; see ./tocsin help guides/webhooks#send-alertmanagers-format"}
      max_alerts: {type: number, default: 0, min: 0, max: 1000000, example: 100, about: "with groups: the most alerts in a message; 0 for all"}
      receiver_name: {example: team/db, otherwise: its name, about: "with groups: the field receiver of messages"}
      ack_topic:
        {secret: true, about: "with preset ntfy: a second topic with a random name, through which the button Acknowledge reaches
         Tocsin; see ./tocsin help guides/phone#acknowledge-through-ntfy"}
      phone_url:
        {type: receiver_url, example: "https://ntfy.example.org", otherwise: the server of url, about: "with ack_topic: where phones
         reach the ntfy server"}
      messages_per_minute:
        {type: number, min: 1, max: 60000, example: 12, otherwise: that of the preset, field: perMinute, about: rate limit}
      messages_per_day:
        {type: number, min: 0, max: 10000000, example: 250, otherwise: "250 at ntfy.sh, else 0", field: perDay,
         about: "0 for no limit, else 10 or more"}
      signing_key: {secret: true, about: "signs each message, at least 24 random characters"}
