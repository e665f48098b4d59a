<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n%nopex</pattern>
    </encoder>
  </appender>
  <!-- Processes that tests start set quorate.log themselves, so they log as without tests. -->
  <logger name="io.quorate" level="${quorate.log:-ERROR}"/>
  <root level="ERROR">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
