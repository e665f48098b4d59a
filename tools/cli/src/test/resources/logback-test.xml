<!-- Prints nothing. AdminTest listens for warnings itself. -->
<configuration>
  <root level="WARN"/>
</configuration>
