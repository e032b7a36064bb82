# An alarm of Amazon CloudWatch, as SNS posts it: https://docs.aws.amazon.com/sns/latest/dg/http-notification-json.html
# The alarm is JSON inside the text Message, and has no severity. The state INSUFFICIENT_DATA changes nothing.
# An alarm over several series posts the start and the end of each one, which it calls a contributor.
key: ["{/Message/AlarmArn} {/Message/AlarmContributorId}", /Message/AlarmArn]
message: /Message/AlarmName
details:
  - /Message/AlarmContributorAttributes
  - /Message/AlarmDescription
  - /Message/NewStateReason
  - /Message/Trigger/Dimensions
  - "account {/Message/AWSAccountId}"
  - "region {/Message/AlarmArn/region}"
link: "https://{/Message/AlarmArn/console}/cloudwatch/home?region={/Message/AlarmArn/region}#alarmsV2:alarm/{/Message/AlarmName|url}"
# a composite alarm, and one on a query or an expression, has no single metric
group: ["{/Message/Trigger/Namespace} {/Message/Trigger/MetricName}", /Message/AlarmName]
time: /Message/StateChangeTime
labels: {alarm: /Message/AlarmName, account: /Message/AWSAccountId}
started_if: {/Message/NewStateValue: ALARM}
ended_if: {/Message/NewStateValue: OK}
