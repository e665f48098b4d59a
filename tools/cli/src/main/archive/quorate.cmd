@echo off
rem Runs a command for operators: quorate --help. Needs a Java runtime, version 17 or newer: the one in JAVA_HOME, or the
rem one on the PATH. JAVA_OPTS adds options for the JVM. Put the jars of your own plugins into lib, or name them in
rem QUORATE_CLASSPATH.
setlocal
set "java=java"
if defined JAVA_HOME set "java=%JAVA_HOME:"=%\bin\java"
set "libraries=%~dp0..\lib\*"
if defined QUORATE_CLASSPATH set "libraries=%libraries%;%QUORATE_CLASSPATH%"

rem Short commands start faster with these options. A server needs the optimizing compiler, and ends if its heap is full.
set "tuning=-XX:+UseSerialGC -XX:TieredStopAtLevel=1"
if "%~1"=="serve" set "tuning=-XX:+ExitOnOutOfMemoryError"
if "%~1"=="--debug" if "%~2"=="serve" set "tuning=-XX:+ExitOnOutOfMemoryError"

rem Versions before 17 do not know this option.
"%java%" --enable-native-access=ALL-UNNAMED -version >nul 2>&1
if not "%errorlevel%"=="0" goto noJava

"%java%" --enable-native-access=ALL-UNNAMED -Dguice_custom_class_loading=CHILD %tuning% %JAVA_OPTS% -cp "%libraries%" io.quorate.cli.Main %*
exit /b %errorlevel%

:noJava
echo quorate: there is no Java runtime, version 17 or newer: install one, and put it on the PATH or set JAVA_HOME 1>&2
exit /b 2
