<configuration>
  <!-- Logs go to stderr, separate from the output of a program. The option debug sets quorate.log to DEBUG. -->
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n%nopex</pattern>
    </encoder>
  </appender>
  <logger name="io.quorate" level="${quorate.log:-INFO}"/>
  <!-- The stack trace of a command that has thrown is the only one that an operator needs. -->
  <appender name="traces" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %logger{0}: %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="io.quorate.internal.verdict.VerdictExchange" additivity="false">
    <appender-ref ref="traces"/>
  </logger>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
