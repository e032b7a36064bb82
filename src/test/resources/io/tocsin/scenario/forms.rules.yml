# One rule for each form that the import translates.
groups:
- name: forms
  rules:
  - record: pool:requests:rate10m
    expr: sum by (pool, code) (rate(requests_total[10m]))
  - {alert: Threshold, expr: 'queue_depth > 50', for: 3m, labels: &labels {severity: page, team: shop}}
  - {alert: KeptFiring, expr: 'queue_depth{queue!="mail"} >= 50', for: 2m, keep_firing_for: 7m, labels: *labels}
  - {alert: Mirrored, expr: '1 > replica_ok{queue=~"|print"}', labels: *labels}
  - {alert: OfInstance, expr: 'replica_ok{instance=~".*-a(:9100)?"} != 1', labels: *labels}
  - {alert: Arithmetic, expr: 'abs(100 - queue_depth) * 2 < 100', for: 1m, labels: *labels}
  - {alert: Ratio, expr: 'queue_depth / queue_limit > 0.5', for: 2m, labels: *labels}
  - {alert: ByZero, expr: 'queue_limit / replica_ok > 1000', labels: *labels}
  - {alert: And, expr: 'queue_depth > 50 and replica_ok == 0', labels: *labels}
  - {alert: AndOn, expr: 'queue_depth > 50 and on (instance) pool_owner', for: 2m, labels: *labels}
  - {alert: Unless, expr: 'queue_depth > 50 unless replica_ok == 0', for: 2m, labels: *labels}
  - {alert: GroupLeft, expr: '(queue_depth > 50) * on (instance) group_left (owner) pool_owner', labels: *labels}
  - {alert: GroupRight, expr: 'pool_owner * on (instance) group_right queue_depth > 50', labels: *labels}
  - {alert: Ignoring, expr: 'rate(requests_total{code="503"}[10m]) / ignoring (code) rate(requests_total{code="200"}[10m]) > 0.17', labels: *labels}
  - {alert: SumBy, expr: 'sum by (pool) (queue_depth) > 130', for: 2m, labels: *labels}
  - {alert: SumByInstance, expr: 'sum(queue_depth) by (instance, pool) / sum(queue_limit) by (instance, pool) > 0.5', for: 1m, labels: *labels}
  - {alert: MinByAbsentLabel, expr: 'min by (pool, queue) (replica_ok) < 1', for: 2m, labels: *labels}
  - {alert: CountOfFiltered, expr: 'count by (pool) (replica_ok == 0) >= 3', labels: *labels}
  - {alert: MaxWithout, expr: 'max without (queue) (queue_depth) > 50', for: 2m, labels: *labels}
  - {alert: Rate, expr: 'rate(requests_total{code=~"5.."}[10m]) > 2', for: 3m, labels: *labels}
  - {alert: NewestRate, expr: 'irate(requests_total{code=~"5.."}[5m]) > 2', for: 2m, labels: *labels}
  - {alert: Increase, expr: 'increase(requests_total{code!="200"}[15m]) > 1500', labels: *labels}
  - {alert: ErrorRatio, expr: 'sum by (pool) (rate(requests_total{code=~"5.."}[10m])) / sum by (pool) (rate(requests_total[10m])) > 0.1', for: 2m, labels: *labels}
  - {alert: MeanRate, expr: 'avg by (instance, pool) (rate(requests_total{code="503"}[10m])) > 2', for: 2m, labels: *labels}
  - {alert: Recorded, expr: 'pool:requests:rate10m{code="503"} > 1.5', labels: *labels}
  - {alert: Mean, expr: 'avg_over_time(queue_depth[10m]) > 50', for: 2m, labels: *labels}
  - {alert: Least, expr: 'min_over_time(queue_depth[5m]) > 50', labels: *labels}
  - {alert: Most, expr: 'max_over_time(queue_depth[10m]) > 50', labels: *labels}
  - {alert: SumOverTime, expr: 'sum_over_time(queue_depth[10m]) > 500', labels: *labels}
  - {alert: Changes, expr: 'changes(replica_ok[10m]) > 0', labels: *labels}
  - {alert: Age, expr: 'time() - last_success_seconds > 600', labels: *labels}
  - {alert: Absent, expr: 'absent(batch_running{pool="id1-lossy"})', for: 3m, labels: *labels}
  - {alert: Down, expr: 'up{job="probe"} == 0', for: 2m, labels: *labels}
  - {alert: FewUp, expr: 'sum by (pool) (up{job="probe"}) < 1', for: 2m, labels: *labels}
