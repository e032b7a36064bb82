description: a page that lands on another host warns
cases:
- name: it fires after a minute, and stays until the page passes on its own host
  timeline:
  - at: 50s
    every:
      from: 0s
      until: 50s
      step: 10s
      send: {type: health_check, node: shop, check_name: page, result: pass, details: {url: "https://shop/", unexpected_host: status, expected_host: shop}}
    expect:
      alerts: []
  - at: 2m
    every:
      from: 1m
      until: 2m
      step: 10s
      send: {type: health_check, node: shop, check_name: page, result: pass, details: {url: "https://shop/", unexpected_host: status, expected_host: shop}}
    expect:
      alerts: [{alert_type: page_moved, state: firing, severity: warning, message: "https://shop/ is served by status instead of shop"}]
  - at: 4m
    every:
      from: 2m10s
      until: 4m
      step: 10s
      send: {type: health_check, node: shop, check_name: page, result: fail, details: {url: "https://shop/"}}
    expect:
      alerts: [{alert_type: health_check_failed}]
  - at: 6m
    every:
      from: 4m10s
      until: 6m
      step: 10s
      send: {type: health_check, node: shop, check_name: page, result: pass, details: {url: "https://shop/"}}
    expect:
      alerts: [{alert_type: health_check_failed, state: resolved}, {alert_type: page_moved, state: resolved}]
- name: a redirect to an expected host does not fire
  timeline:
  - at: 3m
    every:
      from: 0s
      until: 3m
      step: 10s
      send: {type: health_check, node: shop, check_name: page, result: pass, details: {url: "https://shop/", redirected_to: "https://www.shop/"}}
    expect:
      alerts: []
