@echo off
rem Runs a command for operators: quorate --help. Needs a Java runtime, version 17 or newer: the one in JAVA_HOME, or the
rem one on the PATH. JAVA_OPTS adds options for the JVM. Put the jars of your own plugins into lib, or name them in
rem QUORATE_CLASSPATH.
setlocal
set "_quorate_java=java"
if defined JAVA_HOME set "_quorate_java=%JAVA_HOME:"=%\bin\java"
set "_quorate_libraries=%~dp0..\lib\*"
if defined QUORATE_CLASSPATH set "_quorate_libraries=%_quorate_libraries%;%QUORATE_CLASSPATH%"

rem Short commands start faster with this option. A server needs the optimizing compiler, and ends if its heap is full.
set "_quorate_tuning=-XX:TieredStopAtLevel=1"
if "%~1"=="--debug" shift
if "%~1"=="serve" set "_quorate_tuning=-XX:+ExitOnOutOfMemoryError"

rem The optimizing compiler uses the processor's instructions for TLS, and decodes a long log faster. Plain copying gains nothing.
if not "%~1"=="admin" if not "%~1"=="log" goto tuned
:nextWord
shift
rem Brackets keep the quotes within an argument balanced.
if [%1]==[backup] set "_quorate_tuning="
if [%1]==["backup"] set "_quorate_tuning="
if [%1]==[entries] set "_quorate_tuning="
if not [%1]==[] goto nextWord
:tuned

rem Versions before 17 do not know this option.
"%_quorate_java%" --enable-native-access=ALL-UNNAMED -version >nul 2>&1
if not "%errorlevel%"=="0" goto noJava

rem The line is expanded before it runs. So the job of "quorate lock" inherits no variable of this script.
set "_quorate_java=" & set "_quorate_libraries=" & set "_quorate_tuning=" & "%_quorate_java%" --enable-native-access=ALL-UNNAMED -Dguice_custom_class_loading=CHILD %_quorate_tuning% %JAVA_OPTS% -cp "%_quorate_libraries%" io.quorate.cli.Main %*
exit /b %errorlevel%

:noJava
echo quorate: there is no Java runtime, version 17 or newer: install one, and put it on the PATH or set JAVA_HOME 1>&2
exit /b 2
