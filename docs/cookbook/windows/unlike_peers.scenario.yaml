description: a node fires when its mean load over 15 minutes is twice that of the others in its pool
cases:
- name: one of three nodes is busy for 20 minutes
  series:
    node_load5{node=web-1, pool=web}: 2x60
    node_load5{node=web-2, pool=web}: 2x60
    node_load5{node=web-3, pool=web}: 2x19 9x19 2x20
    node_load5{node=db-1, pool=db}: 9x60
  timeline:
  - at: 23m
    expect: {alerts: []}
  - at: 24m
    expect: {alerts: [{alert_type: unlike_peers, node: web-3, state: firing}]}
  - at: 50m
    expect: {alerts: [{alert_type: unlike_peers, node: web-3, state: resolved}]}
- name: a pool that is busy as a whole does not fire
  series:
    node_load5{node=web-1, pool=web}: 2x19 9x19
    node_load5{node=web-2, pool=web}: 2x19 9x19
    node_load5{node=web-3, pool=web}: 2x19 9x19
  timeline:
  - at: 39m
    expect: {alerts: []}
