# An alert of Azure's activity log, Resource Health or Service Health in the common alert schema:
# https://learn.microsoft.com/azure/azure-monitor/alerts/alerts-payload-samples
# Even a machine that is unavailable has Sev4 there, so the severity is not read. The end of a problem is another alert that fires, so
# the key is the incident, or else the rule with its resource, and the event itself tells the end.
key:
  - "{/data/alertContext/properties/trackingId} {/data/essentials/alertTargetIDs/0}"
  - "{/data/essentials/alertRule} {/data/essentials/alertTargetIDs/0}"
  - /data/essentials/alertId
message: /data/essentials/alertRule
details:
  - /data/alertContext/properties/currentHealthStatus
  - /data/alertContext/properties/title
  - /data/essentials/description
  - /data/alertContext/operationName
  - "region {/data/alertContext/properties/region}"
  - "subscription {/data/essentials/alertId/subscription}"
link: "https://portal.azure.com/#blade/Microsoft_Azure_Monitoring/AlertDetailsTemplateBlade/alertId/{/data/essentials/alertId|url}"
group: /data/essentials/alertRule
node: /data/essentials/configurationItems/0
time: [/data/alertContext/eventTimestamp, /data/essentials/firedDateTime]
labels: {rule: /data/essentials/alertRule, resource_group: /data/essentials/targetResourceGroup}
started_if: {/data/essentials/monitorCondition: Fired}
ended_if:
  - {/data/alertContext/status: Resolved}
  - {/data/alertContext/properties/currentHealthStatus: Available}
  # of Service Health, where RCA is the review after an incident
  - {/data/alertContext/properties/stage: [Resolved, RCA, Complete, Canceled]}
# this matters if an entry has an ended_if of its own
ignored_if: {/data/alertContext/properties/currentHealthStatus: Available}
