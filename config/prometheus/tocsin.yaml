# Alerting rules for Tocsin itself, for a Prometheus that scrapes it under job "tocsin". docs/metrics.md explains the metrics.
groups:
  - name: tocsin
    rules:
      - alert: TocsinDown
        expr: 'up{job="tocsin"} == 0'
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "A Tocsin member is down"
          description: "{{ $labels.instance }} has not been scraped for two minutes."
      - alert: TocsinTakesNothing
        # also when only Tocsin's own readings are left, if others arrived during most of the last week
        expr: >-
          sum(rate(tocsin_readings_total[5m])) == 0 or
          sum(rate(tocsin_collected_total{source!~"alertmanager|host|probe:.*"}[5m])) == 0 and
          quantile_over_time(0.5, sum(rate(tocsin_collected_total{source!~"alertmanager|host|probe:.*"}[5m]))[7d:30m]) > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No readings arrive"
          description: "For five minutes no reading was evaluated, or none but Tocsin's own: sources are disconnected, or evaluation is stuck."
      - alert: TocsinStoreAway
        expr: 'max(tocsin_store_degraded) == 1'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The store is unavailable"
          description: "Notifications are sent without being stored. They are lost from the history if the process ends."
      - alert: TocsinStoreFails
        expr: 'sum(increase(tocsin_store_transactions_total{outcome=~"failed|refused"}[10m])) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "The store rejects transactions"
          description: "{{ $value }} transactions failed or were refused within ten minutes."
      - alert: TocsinNobodyTells
        expr: 'max by (receiver) (tocsin_receiver_sends) == 0'
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "No member delivers to {{ $labels.receiver }}"
          description: "Its notifications wait until a member delivers them."
      - alert: TocsinReceiverFails
        expr: 'max by (receiver) (tocsin_receiver_circuit_open) == 1'
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Notifications to {{ $labels.receiver }} fail"
          description: "Deliveries have failed repeatedly for five minutes."
      - alert: TocsinNotificationsLate
        expr: 'max by (receiver) (tocsin_notification_oldest_seconds) > 120'
        for: 0m
        labels: {severity: critical}
        annotations:
          summary: "Notifications for {{ $labels.receiver }} are late"
          description: "The oldest has been pending for {{ $value }} s."
      - alert: TocsinRefusesReadings
        expr: 'sum by (reason) (rate(tocsin_intake_refused_total[5m])) > 0'
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Readings are refused"
          description: "Reason: {{ $labels.reason }}."
      - alert: TocsinEvaluatesSlowly
        expr: 'histogram_quantile(0.99, sum by (le) (rate(tocsin_evaluation_delay_seconds_bucket[5m]))) > 1'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Evaluation is slow"
          description: "The 99th percentile of the evaluation delay is {{ $value }} s."
      - alert: TocsinLaneStuck
        expr: 'max by (instance) (tocsin_lane_threads_lost) > 0'
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A rule hangs"
          description: "{{ $labels.instance }} has {{ $value }} threads that do not return from a rule; its log names the rule."
      - alert: TocsinRuleOutOfForce
        expr: 'sum(increase(tocsin_rule_faults_total[1h])) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "A rule failed and is quarantined"
          description: "The alert rule_quarantined and GET /api/v1/rules name it."
      - alert: TocsinMemberLost
        expr: 'max(tocsin_members_away{state="lost"}) > 0'
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: "A member is lost"
          description: "{{ $value }} members disappeared without an orderly stop."
      - alert: TocsinMembersDiffer
        expr: 'max by (reason) (tocsin_members_differ) > 0'
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Members differ in their {{ $labels.reason }}"
          description: "`./tocsin status` names them."
      - alert: TocsinCutOff
        expr: 'max by (instance) (tocsin_members_minority) == 1'
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "A member is disconnected from the others"
          description: "{{ $labels.instance }} does not see most of the other members."
      - alert: TocsinAuditLost
        expr: 'sum(increase(tocsin_audit_lost_total[1h])) > 0'
        for: 0m
        labels: {severity: warning}
        annotations:
          summary: "The audit log has gaps"
          description: "{{ $value }} entries could not be stored."
      - alert: TocsinCertificateExpires
        expr: 'min(tocsin_tls_expires_seconds) < 14 * 86400'
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The certificate of the API expires"
          description: "It is valid for less than two more weeks."
