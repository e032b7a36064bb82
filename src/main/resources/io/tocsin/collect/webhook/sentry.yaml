# The webhooks of an integration of Sentry: https://docs.sentry.io/organization/integrations/integration-platform/webhooks/
# A metric alert starts and ends by itself. An issue alert has no end, so the webhook about its issue ends it. That webhook starts
# nothing, as every new error would page then. Metric alerts and issues are numbered separately, so the key says which it is.
key: ["metric alert {/data/metric_alert/id}", "issue {/data/event/issue_id}", "issue {/data/issue/id}"]
message: [/data/metric_alert/alert_rule/name, /data/description_title, /data/event/title, /data/issue/title]
details:
  - /data/description_text
  - /data/activity/type
  - /data/event/culprit
  - /data/issue/culprit
  - "environment {/data/event/environment}"
  - "project {/data/metric_alert/projects}"
  - "project {/data/issue/project/slug}"
group: [/data/metric_alert/alert_rule/name, /data/triggered_rule, /data/alert/title]
# the action of a metric alert is its severity, and that of an issue alert is "triggered"
severity: [/action, /data/event/level, /data/issue/level]
link: [/data/web_url, /data/event/web_url, /data/issue/web_url, /data/issue/permalink]
time: [/data/metric_alert/date_closed, /data/metric_alert/date_started, /data/event/datetime]
started_if: {/action: [critical, warning, open, triggered]}
# An activity alert is always "triggered", so its type tells what has happened. A type that is not listed here starts an alert.
ended_if:
  - /action: [resolved, archived, ignored]
  - /data/activity/type: [status_resolved, status_resolved_in_release, status_resolved_in_commit, status_resolved_by_age, status_ignored]
# work on a repair is neither a new problem nor its end
ignored_if:
  /data/activity/type:
    # these five matter if an entry has an ended_if of its own
    - status_resolved
    - status_resolved_in_release
    - status_resolved_in_commit
    - status_resolved_by_age
    - status_ignored
    - appeared_in_pull_request
    - seer_root_cause_started
    - seer_root_cause_completed
    - seer_solution_started
    - seer_solution_completed
    - seer_coding_started
    - seer_coding_completed
    - seer_pr_created
    - seer_pr_ready_for_review
    - seer_pr_iteration_started
    - seer_pr_iteration_completed
