@echo off
rem Builds what is needed on first use, then runs a command: .\quorate demo, .\quorate --help
rem After a change of the sources, run "mvn clean", so that the next command builds again.
rem JAVA_OPTS adds options for the JVM. QUORATE_CLASSPATH adds the jars of your own plugins to the class path.
setlocal
set "_quorate_root=%~dp0"
set "_quorate_target=%_quorate_root%examples\target"
if "%~1"=="test" goto notOnWindows
if "%~1"=="bench" goto notOnWindows

rem Versions before 17 do not know this option.
java --enable-native-access=ALL-UNNAMED -version >nul 2>&1
if not "%errorlevel%"=="0" goto noJava
if exist "%_quorate_target%\lib" goto run

echo quorate: building; the first time takes a minute or two, and downloads what is missing 1>&2
call mvn -B -q -f "%_quorate_root%pom.xml" -Pquick -DskipTests -pl examples -am package dependency:copy-dependencies -DincludeScope=runtime 1>&2
if not "%errorlevel%"=="0" goto noBuild
rem Only a complete build has this name.
move "%_quorate_target%\dependency" "%_quorate_target%\lib" >nul

:run
set "_quorate_libraries=%_quorate_target%\classes;%_quorate_target%\lib\*"
if defined QUORATE_CLASSPATH set "_quorate_libraries=%_quorate_libraries%;%QUORATE_CLASSPATH%"
rem The line is expanded before it runs. So the job of "quorate lock" inherits no variable of this script.
set "_quorate_root=" & set "_quorate_target=" & set "_quorate_libraries=" & java --enable-native-access=ALL-UNNAMED -Dguice_custom_class_loading=CHILD -Xmx1g -XX:+ExitOnOutOfMemoryError %JAVA_OPTS% -cp "%_quorate_libraries%" io.quorate.examples.cli.AllCommands %*
exit /b %errorlevel%

:notOnWindows
echo quorate: the command %1 needs bash: run it with ./quorate, for instance in WSL 1>&2
exit /b 2

:noJava
echo quorate: install a JDK, version 17 or newer, and put it on the PATH 1>&2
exit /b 2

:noBuild
echo quorate: the build has failed. It needs Maven 3.8.7 or newer on the PATH, and a JDK 1>&2
exit /b 2
