# The keys of an HTTP probe. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.probes
before: tls
keys:
  http: {secret: true, example: "http://n1:2113/health/live", about: "a GET; http://user:p%40ss@n1/ logs in"}
  status: {type: number, min: 100, max: 599, example: 204, otherwise: any of 200 to 299, about: "with http: expected status"}
  body: {type: regex, example: ok|ready, about: "with http: regular expression that the body contains"}
  follow_redirects:
    {type: flag, example: true, otherwise: "false, or true with defaults: 3 or higher", about: "with http: unless status is a 3xx"}
