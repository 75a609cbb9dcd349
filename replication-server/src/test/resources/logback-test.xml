<?xml version="1.0" encoding="UTF-8"?>
<!-- Nothing is printed: tests that want to know what is logged listen themselves. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <root level="INFO"/>
</configuration>
