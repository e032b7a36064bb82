# The keys of an HTTP probe. The head of io/tocsin/config/keys.yaml explains the attributes.
section: collect.probes
before: tls
keys:
  http: {secret: true, example: "http://n1:2113/health/live", about: "a web address; http://user:p%40ss@n1/ logs in"}
  method:
    {one_of: [GET, HEAD, POST, PUT, PATCH, DELETE, OPTIONS], example: PUT, otherwise: "GET, or POST with request_body",
     about: "with http: method of the request"}
  request_body:
    {secret: true, example: "q=socks", about: "with http: is sent only to the configured server, as JSON or a form unless headers has a Content-Type"}
  status: {type: number, min: 100, max: 599, example: 204, otherwise: any of 200 to 299, about: "with http: expected status"}
  body: {type: regex, example: ok|ready, about: "with http: regular expression that the body contains"}
  body_not: {type: regex, example: Fatal error, about: "with http: regular expression that the body must not contain"}
  json:
    {type: map, example: {/status: UP}, pattern: '/.*', about: "with http: by JSON pointer, the text that the value in the response must equal",
     invalid: "is not a JSON pointer; write a / before each key, as in /db/status"}
  json_metrics:
    {type: map, example: {orders_waiting: /queue/depth}, pattern: '[a-zA-Z_]\w{0,99}',
     about: "with http: by the name of a metric, the JSON pointer to its number in the response",
     invalid: "is not the name of a metric; allowed: up to 100 letters, digits and _, as in {orders_waiting: /queue/depth}"}
  follow_redirects:
    {type: flag, example: false, otherwise: "true", about: "with http: unless status is a 3xx"}
  lands_on:
    {list: or_one, example: www.example.org, otherwise: "the host of http, with or without www", pattern: '[\w.-]{1,253}|[\p{XDigit}.]*:[\p{XDigit}.]*:[\p{XDigit}:.]*(%[\w.-]+)?',
     about: "with http: the host on which the page is expected after its redirects, or a list; another one raises a warning",
     invalid: "is not a host; write it without scheme, port and path, as in www.example.org, and in its xn-- form beyond ASCII"}
