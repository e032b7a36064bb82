version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      libraries:
        update-types: [minor, patch]
    ignore:
      # Tocsin extends classes of Hazelcast's implementation, and members of different minor versions cannot join each other.
      - dependency-name: com.hazelcast:hazelcast
        update-types: [version-update:semver-major, version-update:semver-minor]
      # The project stays on JUnit 5.
      - dependency-name: org.junit:junit-bom
        update-types: [version-update:semver-major]
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
  - package-ecosystem: docker
    directory: /docker
    schedule:
      interval: monthly
