# An incident of Google Cloud Monitoring in version 1.2 of its schema: https://cloud.google.com/monitoring/support/notification-options
# A reminder has the started_at of its incident, so it is no new start. A policy without a severity sends "No severity".
key: /incident/incident_id
message: [/incident/policy_name, /incident/summary]
details: [/incident/summary, /incident/documentation/content, "project {/incident/scoping_project_id}"]
group: /incident/policy_name
severity: [/incident/severity, critical]
node: /incident/resource_display_name
link: /incident/url
time: [/incident/ended_at, /incident/started_at]
labels: {policy: /incident/policy_name, project: /incident/scoping_project_id}
started_if: {/incident/state: open}
ended_if: {/incident/state: closed}
