# The keys of a receiver of type slack. The head of io/tocsin/config/keys.yaml explains the attributes.
section: receivers
kinds:
  slack:
    about: by an incoming webhook or an app
    by_label: [channel, url, url_file]
    include: [plain_http, message]
    keys:
      url:
        {type: receiver_url, secret: true, example: "https://hooks.slack.com/services/…", about: "without token: the incoming webhook",
         required: write the incoming webhook's address}
      token: {secret: true, example: xoxb-…, required: write the app's bot token, about: "without url: the bot token of an app"}
      channel:
        {example: C0123456789, pattern: '[A-Z][A-Z0-9]{2,30}|#\S{1,80}',
         about: "the id of the channel, or \"#name\"; optional with url, where only legacy webhooks follow it",
         required: "write the id that Slack shows in the details of the channel, such as C0123456789",
         invalid: "is not a channel; write \"#name\", or the id that Slack shows in the details of the channel, such as C0123456789"}
      mrkdwn: {type: flag, default: false, example: true, about: "whether text is written in Slack's markup, with *bold* and <URL|links>"}
      mention:
        {type: map, example: {ann: U012ABC}, about: "ids at Slack by person, to mention whoever is on call for an alert"}
      api: {type: receiver_url, default: "https://slack.com/api", about: "with token: Slack's Web API"}
      app_token:
        {secret: true, example: xapp-…, pattern: 'xapp-[\s\S]*', about: "with token: buttons to respond, by Socket Mode",
         invalid: "is not an app-level token; those begin with xapp-, bot tokens with xoxb-"}
      signing_secret: {secret: true, about: "the same, if Slack reaches POST /api/v1/slack/actions"}
      accounts:
        {type: map, example: {U012ABC: ann}, pattern: '[UWuw][A-Za-z0-9]{2,30}', about: accounts of people by their id at Slack,
         invalid: "is not the id of a member of Slack, such as U012ABC"}
