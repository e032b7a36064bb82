# An alert of Azure Monitor in the common alert schema: https://learn.microsoft.com/azure/azure-monitor/alerts/alerts-common-schema
# Sev0 and Sev1 are critical, Sev2 and Sev3 are warnings, and Sev4 is for information. Only a resolution has a resolvedDateTime.
# A stateless rule has a new id at each evaluation. No other key tells apart the dimensions of a rule, each of which has its own end.
key: /data/essentials/alertId
message: /data/essentials/alertRule
details:
  - /data/essentials/description
  # of metrics, availability tests and log searches
  - /data/alertContext/condition/allOf/0/dimensions
  - /data/alertContext/condition/allOf/0/metricName
  - "value {/data/alertContext/condition/allOf/0/metricValue}"
  - "threshold {/data/alertContext/condition/allOf/0/threshold}"
  # of log searches by the older API
  - "results {/data/alertContext/ResultCount}"
  # of Prometheus
  - /data/alertContext/annotations/summary
  - /data/alertContext/labels
  - "value {/data/alertContext/expressionValue}"
  - "subscription {/data/essentials/alertId/subscription}"
link: "https://portal.azure.com/#blade/Microsoft_Azure_Monitoring/AlertDetailsTemplateBlade/alertId/{/data/essentials/alertId|url}"
group: /data/essentials/alertRule
severity: /data/essentials/severity
node: /data/essentials/configurationItems/0
time: [/data/essentials/resolvedDateTime, /data/essentials/firedDateTime]
labels: {rule: /data/essentials/alertRule, resource_group: /data/essentials/targetResourceGroup}
started_if: {/data/essentials/monitorCondition: Fired}
ended_if: {/data/essentials/monitorCondition: Resolved}
