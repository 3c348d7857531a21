<configuration>
  <!-- quiet tests: a failure prints what it needs; -Dotedama.log=DEBUG shows more -->
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{0} - %msg%n</pattern>
    </encoder>
  </appender>
  <logger name="org.apache.ratis" level="${otedama.log:-ERROR}" /> <!-- as in the pool: it warns each second of a member that is away -->
  <logger name="org.apache.kafka" level="${otedama.log:-ERROR}" /> <!-- it warns of every failed connection attempt -->
  <root level="${otedama.log:-WARN}">
    <appender-ref ref="STDERR" />
  </root>
</configuration>
