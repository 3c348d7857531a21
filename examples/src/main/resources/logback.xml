<?xml version="1.0" encoding="UTF-8"?>
<!--
  Everything goes to standard error; standard output belongs to scripts. One event is one line that begins with its time, whatever a
  miner sent: what could end a line or drive a terminal becomes '?', and what an exception says is indented behind its class. LogFormat puts JSON in
  the place of this encoder. Where several pools run in one process, the message begins with the one that speaks (PoolLogName).
-->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener" />
  <conversionRule conversionWord="fields" class="io.otedama.pool.console.LogFields" />
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{0} - %replace(%X{pool}: ){'^: $', ''}%replace(%replace(%fields){'[\p{C}\p{Zl}\p{Zp}]', '?'}){' +$', ''}%n%replace(%replace(%ex){'[\p{C}\p{Zl}\p{Zp}&amp;&amp;[^\n\t]]', '?'}){'\n(?=[^\t])', '$0    '}%nopex</pattern>
    </encoder>
  </appender>
  <logger name="com.zaxxer.hikari" level="ERROR" /> <!-- the store says why its server cannot be reached -->
  <logger name="io.netty" level="WARN" />
  <logger name="org.apache.hc" level="WARN" />
  <logger name="org.apache.ratis" level="ERROR" /> <!-- a member that is away would fill the log; health tells it -->
  <logger name="org.sqlite.SQLiteJDBCLoader" level="OFF" /> <!-- the store says why SQLite cannot be loaded -->
  <root level="INFO">
    <appender-ref ref="STDERR" />
  </root>
</configuration>
