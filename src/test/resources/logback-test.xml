<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <!-- the level of Tocsin's loggers is INFO while a test captures lines -->
    <filter class="ch.qos.logback.classic.filter.ThresholdFilter">
      <level>WARN</level>
    </filter>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{20} %msg%n</pattern>
    </encoder>
  </appender>
  <!-- prints what the compiler says with its stack; rule problems are told with file and line -->
  <logger name="org.drools.compiler.kie.builder.impl.KieProject" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="out"/>
  </root>
</configuration>
