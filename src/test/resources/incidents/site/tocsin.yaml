collect:
  scrape:
    haproxy:
      targets:
        - "lb:8405"
    node:
      targets:
        - "lb:9100"
        - "web:9100"
        - "db1:9100"
        - "db2:9100"
        - "cache:9100"
    nginx:
      targets:
        - "web:9113"
    postgres:
      targets:
        - "db1:9187"
        - "db2:9187"
    redis:
      targets:
        - "cache:9121"
  probes:
    shop.example.org: {node: shop.example.org, component: site, http: "https://shop.example.org", tls: {ca: src/test/resources/incidents/site/site.crt}, labels: {depends_on: "lb,web,db1,db2,cache"}}
