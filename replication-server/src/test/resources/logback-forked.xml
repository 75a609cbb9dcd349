<?xml version="1.0" encoding="UTF-8"?>
<!-- For a server in a child process: its log file shows why it has exited. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%msg%n</pattern>
    </encoder>
  </appender>
  <root level="ERROR">
    <appender-ref ref="out"/>
  </root>
</configuration>
