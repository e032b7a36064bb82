# a route is not told: n12 is dead, and db-chat does not know from 03:30 to 03:31:30
seed: 1
installation:
  teams: [db, shop, web]
  nodes:
  - {name: n1, team: db, env: prod, place: sw1}
  - {name: n2, team: db, env: prod, place: sw1}
  - {name: n3, team: db, env: prod, place: sw1}
  - {name: n4, team: db, env: prod, place: sw1}
  - {name: n5, team: db, env: prod, place: sw1}
  - {name: n6, team: db, env: prod, place: sw1}
  - {name: n7, team: db, env: prod, place: sw1}
  - {name: n8, team: db, env: prod, place: sw1}
  - {name: n9, team: db, env: prod, place: sw1}
  - {name: n10, team: db, env: prod, place: sw1}
  - {name: n11, team: db, env: prod, place: sw1}
  - {name: n12, team: db, env: prod, place: sw1}
  - {name: n13, team: db, env: prod, place: sw1}
  - {name: n14, team: db, env: prod, place: sw1}
  - {name: n15, team: db, env: prod, place: sw1}
  - {name: n16, team: db, env: prod, place: sw1}
  - {name: n17, team: shop, env: prod, place: sw1}
  - {name: n18, team: shop, env: prod, place: sw1}
  - {name: n30, team: db, env: prod, place: rn30}
  - {name: n31, team: db, env: prod, place: rn31}
  - {name: n32, team: db, env: prod, place: rn32}
  - {name: n33, team: db, env: prod, place: rn33}
  - {name: n34, team: db, env: prod, place: rn34}
  - {name: n35, team: db, env: prod, place: rn35}
  - {name: n50, team: db, env: prod, place: rn50}
  - {name: n51, team: db, env: prod, place: rn51}
  - {name: n52, team: db, env: prod, place: rn52}
  - {name: n53, team: db, env: prod, place: rn53}
  - {name: n54, team: db, env: prod, place: rn54}
  - {name: n55, team: db, env: prod, place: rn55}
  - {name: n56, team: db, env: prod, place: rn56}
  - {name: n57, team: db, env: prod, place: rn57}
  - {name: n58, team: db, env: prod, place: rn58}
  - {name: n59, team: db, env: prod, place: rn59}
  - {name: n60, team: db, env: prod, place: rn60}
  - {name: n61, team: db, env: prod, place: rn61}
  - {name: n62, team: db, env: prod, place: rn62}
  - {name: n63, team: db, env: prod, place: rn63}
  - {name: n64, team: db, env: prod, place: rn64}
  - {name: n65, team: db, env: prod, place: rn65}
  - {name: n66, team: db, env: prod, place: rn66}
  - {name: n67, team: db, env: prod, place: rn67}
  - {name: n68, team: db, env: prod, place: rn68}
  - {name: n69, team: db, env: prod, place: rn69}
  - {name: n70, team: db, env: prod, place: rn70}
  - {name: n71, team: db, env: prod, place: rn71}
  - {name: n72, team: db, env: prod, place: rn72}
  - {name: n73, team: db, env: prod, place: rn73}
  - {name: n74, team: db, env: prod, place: rn74}
  - {name: n75, team: db, env: prod, place: rn75}
  - {name: n76, team: db, env: prod, place: rn76}
  - {name: n77, team: db, env: prod, place: rn77}
  - {name: n78, team: db, env: prod, place: rn78}
  - {name: n79, team: db, env: prod, place: rn79}
  quorum: []
  rows:
  - {labels: [{label: team, values: [db]}], receivers: [db-chat, db-pager], steps: [{to: [db-oncall], after: 300}, {to: [db-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  - {labels: [{label: team, values: [shop]}], receivers: [shop-chat, shop-pager], steps: [{to: [shop-oncall], after: 300}, {to: [shop-lead], after: 900}], groupWait: 30, groupBy: "", unless: []}
  windows: []
  handover: 6000
events:
- Outage: {span: 03:10:00-03:50:00, nodes: [n1, n2, n3, n4, n5, n6, n7, n8, n9, n30, n31, n32, n33, n34, n35]}
- Outage: {span: 03:14:30-03:50:00, nodes: [n10, n11]}
- Outage: {span: 03:18:00-03:50:00, nodes: [n12, n13, n14, n15, n16, n17]}
- Silence: {span: 03:16:00-03:30:00, matchers: [{label: alertname, values: [nodes_unreachable]}]}
