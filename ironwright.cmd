@echo off
rem Starts Ironwright: runs a command, or opens the window if there is none.
rem     ironwright [COMMAND ...]
rem In a checkout, rebuilds first if needed. IRONWRIGHT_JAVA_OPTS is passed to java. Elsewhere: ironwright.
setlocal EnableExtensions DisableDelayedExpansion
set "root=%~dp0"
set "app=%root%launcher\target\ironwright"
set "settings=%root%.mvn"
set "trainingmodel=%root%samples\src\main\java\dev\ironwright\samples\twophasecommit"
set "installed="
set "editing="
set "jdk="
if not exist "%root%..\app\ironwright.jar" goto find
set "installed=-Dironwright.command=ironwright"
set "app=%root%..\app"
set "settings=%root%..\options"
set "trainingmodel=%root%..\app\training"
if exist "%root%..\runtime\bin\java.exe" set "jdk=%root%..\runtime"

:find
if not defined jdk call "%settings%\find-jdk.cmd"
if not defined jdk exit /b 1
set "java=%jdk%\bin\java.exe"

if defined installed goto built

set "build=%root%launcher\src\main\java\dev\ironwright\launcher\build"
if not "%~1"=="package" goto rebuild
call :stoptraining
"%java%" "%build%\Packages.java" "%root%." %2 %3 %4 %5 %6 %7 %8 %9
exit /b %ERRORLEVEL%

:rebuild
rem The compiled build program starts faster than its source, but it cannot replace its own jar.
"%java%" -cp "%app%\ironwright.jar" dev.ironwright.launcher.build.Build "%root%." --check <nul >nul 2>&1
if not errorlevel 1 goto built
rem The next edit would make a new start-up cache useless, so only a first build is followed by a training.
if exist "%app%\stamp" set "editing=yes"
call :stoptraining
"%java%" -XX:TieredStopAtLevel=1 "%build%\Build.java" "%root%."
if errorlevel 1 exit /b %ERRORLEVEL%

:built
rem The JVM rejects two collectors, so the user's choice wins. The search enforces --memory itself.
set search="@%settings%\collector.options"
for %%o in (%JDK_JAVA_OPTIONS% %JAVA_TOOL_OPTIONS% %IRONWRIGHT_JAVA_OPTS%) do for %%g in (Serial Parallel G1 Z Shenandoah Epsilon) do if "%%~o"=="-XX:+Use%%gGC" set "search="
set options=%search% -XX:MaxRAMPercentage=75
set "cachename=ironwright.aot"
if "%~1"=="" goto window
if not "%~1"=="window" goto cache

:window
set options=--module-path "%app%\javafx" --add-modules javafx.controls --enable-native-access=javafx.graphics
set "cachename=window.aot"

:cache
set "cache="
call :findcache
rem The JVM rejects a start-up cache together with other class data sharing options.
for %%o in (%JDK_JAVA_OPTIONS% %JAVA_TOOL_OPTIONS% %IRONWRIGHT_JAVA_OPTS%) do for %%s in (-Xshare:off -Xshare:on -Xshare:auto -XX:SharedArchiveFile -XX:AOTCache -XX:AOTCacheOutput -XX:AOTMode) do if "%%~o"=="%%s" set "cache="
if defined cache if exist "%cache%.notice" type "%cache%.notice" >&2 & del "%cache%.notice"
if exist "%cache%" set options=%options% "-XX:AOTCache=%cache%" -XX:AOTMode=auto

rem Ironwright writes UTF-8; the console's code page is restored afterwards.
rem Without its own input, chcp would consume the input that is piped to this script.
for /f "tokens=2 delims=:." %%p in ('chcp ^<nul') do set "page=%%p"
chcp 65001 <nul >nul 2>&1
"%java%" "@%settings%\java.options" %options% %installed% %IRONWRIGHT_JAVA_OPTS% -jar "%app%\ironwright.jar" %*
set "code=%ERRORLEVEL%"
chcp %page% <nul >nul 2>&1
if defined cache if not defined editing if not exist "%cache%" call :train
exit /b %code%

rem A start-up cache is kept per user, in a folder that mirrors the installation's path.
:findcache
if "%IRONWRIGHT_START_CACHE%"=="off" exit /b
if not defined LOCALAPPDATA exit /b
if not exist "%app%\build-id" exit /b
set /p buildid=<"%app%\build-id"
for %%j in ("%java%") do set "javasize=%%~zj"
set "cache=%LOCALAPPDATA%\ironwright\start\%root::=%%buildid%-%javasize%\%cachename%"
exit /b

rem A training keeps the jars open, and ends when this file disappears.
:stoptraining
del "%app%\build-id" >nul 2>&1
exit /b

rem The training inherits no handles.
:train
start "" /b powershell -NoProfile -NonInteractive -ExecutionPolicy Bypass -File "%settings%\train-cache.ps1" <nul >nul 2>&1
exit /b
