# kafka_exporter, and jmx_exporter with its example configuration for Kafka.
# docs/reference/mappings.md explains the keys.

programs:
  kafka:
    name: Kafka
    metrics: [kafka_brokers, kafka_server_replicamanager_underreplicatedpartitions]
    ports: [9308, 9404]
    units: [kafka.service, confluent-kafka.service, confluent-server.service]
    setup: run jmx_exporter in it at port 9404

metric:
  # kafka_exporter leaves out the offset of a partition without a leader.
  kafka_partitions_without_leader:
    value: kafka_topic_partitions - count(kafka_topic_partition_current_offset)?

  kafka_partitions_lacking_replicas:
    value: max(kafka_topic_partition_under_replicated_partition?, kafka_server_replicamanager_underreplicatedpartitions?)

  # 0 while both are above 0. A topic with one replica is always below min.insync.replicas = 2, although it has lost nothing.
  kafka_has_enough_replicas:
    value: max(0, 1 - kafka_server_replicamanager_underminisrpartitioncount, 1 - kafka_server_replicamanager_underreplicatedpartitions)

  # rules/kafka/consumers.drl reads these three.
  kafka_group_lag:
    labels: {consumergroup: consumergroup}
    value: kafka_consumergroup_lag
  kafka_group_offset:
    labels: {consumergroup: consumergroup}
    value: kafka_consumergroup_current_offset
  kafka_group_empty:
    labels: {consumergroup: consumergroup}
    value: max(0, 1 - kafka_consumergroup_members)
