# The keys of a receiver of type pagerduty. The head of io/tocsin/config/keys.yaml explains the attributes.
section: receivers
kinds:
  pagerduty:
    about: by the Events API
    by_label: [url, routing_key_file]
    include: [plain_http, message]
    keys:
      routing_key:
        {secret: true, pattern: '[\s\S]{32}', required: write the integration's key, about: "the integration's key, 32 characters",
         invalid: "has {length} characters; allowed: exactly 32"}
      url: {type: receiver_url, default: "https://events.pagerduty.com/v2/enqueue", about: takes the events}
      webhook_secret: {secret: true, about: "with it, responses in PagerDuty count here"}
      api_key: {secret: true, about: "a read-only REST key, to find the alerts of any incident"}
      api: {type: receiver_url, default: "https://api.pagerduty.com", about: "the REST API; by default that of the EU if url is"}
      accounts:
        {type: map, example: {PABC123: ann}, pattern: '[A-Za-z0-9]{4,30}', about: accounts of people by their id at PagerDuty,
         invalid: "is not the id of a user of PagerDuty, such as PABC123"}
