@echo off
rem Runs an Otedama command with the JVM options in ..\jvm.options, followed by those in JAVA_OPTS.
rem Java is the first of: POOL_JAVA_HOME, the bundled ..\runtime, JAVA_HOME, PATH.
setlocal

rem The pool reads every variable whose name starts with OTEDAMA_ as a setting, so these have other names.
set "APP_HOME=%~dp0.."
set "JAVA_EXE=java.exe"
if exist "%APP_HOME%\runtime\bin\java.exe" set "JAVA_HOME=%APP_HOME%\runtime"
if defined POOL_JAVA_HOME set JAVA_HOME=%POOL_JAVA_HOME%
if not defined JAVA_HOME goto run
set "JAVA_EXE=%JAVA_HOME:"=%\bin\java.exe"
if exist "%JAVA_EXE%" goto run
echo otedama: "%JAVA_EXE%" was not found. Install Java 17 or newer, or set JAVA_HOME to its directory. 1>&2
exit /b 2

:run
rem Java's warnings go to standard error, because scripts read standard output.
"%JAVA_EXE%" -Xlog:disable -Xlog:all=warning:stderr "-Dotedama.command=%~f0" "@%APP_HOME%\jvm.options" %JAVA_OPTS% -jar "%APP_HOME%\otedama-pool.jar" %*
exit /b %ERRORLEVEL%
