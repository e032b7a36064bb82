<?xml version="1.0" encoding="UTF-8"?>
<!-- The client jar is released and installed with this pom, so that its dependencies are only those that it needs. -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.tocsin</groupId>
  <artifactId>tocsin-client</artifactId>
  <version>@project.version@</version>
  <name>Tocsin client</name>
  <description>Joins Tocsin's event bus, and has its messages as records, with their JSON codecs and bus addresses.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>
  <dependencies>
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-core</artifactId>
      <version>@vertx.version@</version>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
      <version>@jackson.version@</version>
    </dependency>
    <!-- only for io.tocsin.client: an application that uses it names both itself -->
    <dependency>
      <groupId>io.vertx</groupId>
      <artifactId>vertx-hazelcast</artifactId>
      <version>@vertx.version@</version>
      <optional>true</optional>
    </dependency>
    <dependency>
      <groupId>com.hazelcast</groupId>
      <artifactId>hazelcast</artifactId>
      <version>@hazelcast.version@</version>
      <optional>true</optional>
    </dependency>
  </dependencies>
</project>
