# Adds the key of members and applications to compose.yaml. docker/README.md says how to make it.
x-key: &key
  secrets: [members_key]
  environment:
    TOCSIN__HAZELCAST__KEY_FILE: /run/secrets/members_key

services:
  tocsin-1: *key
  tocsin-2: *key
  tocsin-3: *key

secrets:
  members_key: {file: secrets/members.pem}
