cases:
- name: one is lost, Tocsin restarts, and another is lost
  scraped:
    zk_serving{node=zk1, ensemble=main}: 1x5
    zk_serving{node=zk2, ensemble=main}: 1x20 0x9
    zk_serving{node=zk3, ensemble=main}: 1x30
  timeline:
  - {at: 15m, restart: true}
  - {at: 20m, expect: {does_not_fire: [{alert_type: ensemble_quorum}]}}
  - {at: 27m, expect: {fires: [{alert_type: ensemble_quorum}]}}
