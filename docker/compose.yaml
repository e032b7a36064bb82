# Three members, one appliance. docker/README.md says how to start it.

# Rules are code and readings come from outside, so the process can write only its data folder, and cannot exhaust the machine.
x-hardened: &hardened
  image: tocsin
  pull_policy: never
  user: "10001:10001"
  read_only: true
  tmpfs: ["/tmp:noexec,nosuid,size=64m"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 512
  # A member that is restarted joins again. Without the options for logging, Docker keeps logs without a limit.
  restart: unless-stopped
  logging: {driver: json-file, options: {max-size: 10m, max-file: "3"}}

x-member: &member
  <<: *hardened
  # This is enough for hundreds of clusters and 100,000 series.
  mem_limit: 1g
  # A member that hangs while it stops ends itself after 14 seconds.
  stop_grace_period: 15s
  depends_on:
    postgres: {condition: service_healthy}
  secrets: [members_key, postgres_password, slack_url, pagerduty_key]

x-settings: &settings
  # A published port reaches the container's own address, not its loopback. There are no accounts, so the ports are published only
  # on the host's 127.0.0.1. Add accounts, or a proxy with a log-in, before you open them.
  TOCSIN__HTTP__HOST: 0.0.0.0
  TOCSIN__HTTP__ALLOW_ANONYMOUS: "true"
  TOCSIN__STORE__URL: postgresql://tocsin@postgres:5432/tocsin
  # Secrets are files, because docker inspect shows variables and child processes inherit them.
  TOCSIN__STORE__PASSWORD_FILE: /run/secrets/postgres_password
  # This PostgreSQL has no certificate, and only the members share its network. For one elsewhere, write verify-full.
  TOCSIN__STORE__TLS: prefer
  TOCSIN__HAZELCAST__KEY_FILE: /run/secrets/members_key
  TOCSIN__HAZELCAST__BUS_PORT: "5702"
  TOCSIN__HAZELCAST__MEMBERS: tocsin-1.bus:5701,tocsin-2.bus:5701,tocsin-3.bus:5701
  # In a container, these values would partly be those of the host, and be reported three times.
  TOCSIN__COLLECT__HOST__ENABLED: "false"
  TOCSIN__RECEIVERS__SLACK__URL_FILE: /run/secrets/slack_url
  # The address in notifications must be one that people can open.
  TOCSIN__RECEIVERS__SLACK__LINK: http://127.0.0.1:8626
  TOCSIN__RECEIVERS__PAGERDUTY__ROUTING_KEY_FILE: /run/secrets/pagerduty_key
  TOCSIN__RECEIVERS__PAGERDUTY__URL: http://127.0.0.1:9099/v2/enqueue
  TOCSIN__RECEIVERS__PAGERDUTY__LINK: http://127.0.0.1:8626

x-echo: &echo
  <<: *hardened
  mem_limit: 96m
  entrypoint: [/opt/tocsin/runtime/bin/java, -XX:+UseSerialGC, -Xmx32m, -cp, /opt/tocsin/echo, Echo]
  command: ["9099"]
  healthcheck: {disable: true}

services:
  tocsin-1:
    <<: *member
    # Only one service builds the image, because parallel builds of one name can fail.
    build: {context: .., dockerfile: docker/Dockerfile}
    hostname: tocsin-1
    # A member binds and announces one address. This name exists only on the network bus, while the plain one could be on either.
    environment: {<<: *settings, TOCSIN__HAZELCAST__HOST: tocsin-1.bus}
    networks: {bus: {aliases: [tocsin-1.bus]}, web: {}}
    ports: ["127.0.0.1:8626:8626"]
    # The volume keeps the recordings. Without the mount of the rules, those of the image apply.
    volumes: ["data-1:/var/lib/tocsin", "../rules:/opt/tocsin/rules:ro"]
  tocsin-2:
    <<: *member
    hostname: tocsin-2
    environment: {<<: *settings, TOCSIN__HAZELCAST__HOST: tocsin-2.bus}
    networks: {bus: {aliases: [tocsin-2.bus]}, web: {}}
    ports: ["127.0.0.1:8627:8626"]
    volumes: ["data-2:/var/lib/tocsin", "../rules:/opt/tocsin/rules:ro"]
  tocsin-3:
    <<: *member
    hostname: tocsin-3
    environment: {<<: *settings, TOCSIN__HAZELCAST__HOST: tocsin-3.bus}
    networks: {bus: {aliases: [tocsin-3.bus]}, web: {}}
    ports: ["127.0.0.1:8628:8626"]
    volumes: ["data-3:/var/lib/tocsin", "../rules:/opt/tocsin/rules:ro"]

  # Tocsin sends to http:// only on loopback, so each echo shares the network of its member. After you have recreated a member, run
  # docker compose up -d --force-recreate echo-1
  echo-1: {<<: *echo, network_mode: "service:tocsin-1"}
  echo-2: {<<: *echo, network_mode: "service:tocsin-2"}
  echo-3: {<<: *echo, network_mode: "service:tocsin-3"}

  postgres:
    image: postgres:17-alpine
    environment:
      POSTGRES_USER: tocsin
      POSTGRES_DB: tocsin
      POSTGRES_PASSWORD_FILE: /run/secrets/postgres_password
    secrets: [postgres_password]
    networks: [bus]
    volumes: ["postgres:/var/lib/postgresql/data"]
    # While it initializes, PostgreSQL listens only on its socket, so a connection by TCP means that it is ready.
    healthcheck:
      test: [CMD, pg_isready, -h, 127.0.0.1, -U, tocsin, -d, tocsin]
      interval: 2s
      timeout: 2s
      retries: 30
    # This is its fast shutdown. SIGTERM would wait for all clients.
    stop_signal: SIGINT
    stop_grace_period: 30s
    restart: unless-stopped
    security_opt: ["no-new-privileges:true"]
    logging: {driver: json-file, options: {max-size: 10m, max-file: "3"}}

# Hazelcast, the event bus and PostgreSQL use bus, which has no route in or out. The API, Slack and PagerDuty use web.
networks:
  bus: {internal: true}
  web: {}

volumes: {data-1: {}, data-2: {}, data-3: {}, postgres: {}}

secrets:
  members_key: {file: secrets/members.pem}
  postgres_password: {file: secrets/postgres_password}
  slack_url: {file: secrets/slack_url}
  pagerduty_key: {file: secrets/pagerduty_key}
