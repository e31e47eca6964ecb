# Started by ironwright.cmd after a command: creates the start-up cache (JEP 514) $env:cache, as train-cache.sh does.
# The variables java, app, settings and trainingmodel also come from that script.
param([switch]$Detached)
$ErrorActionPreference = 'Stop'
$cache = $env:cache
$timeLimitMinutes = 15

if ([IO.File]::GetLastWriteTime("$cache.paused") -gt (Get-Date).AddHours(-1)) { exit }
if (-not $Detached) {
    # The new process has its own console and none of the caller's handles, so no pipe waits for it.
    Start-Process powershell -WindowStyle Hidden -WorkingDirectory $env:SystemRoot `
        -ArgumentList "-NoProfile -NonInteractive -ExecutionPolicy Bypass -File `"$PSCommandPath`" -Detached"
    exit
}

$entry = [IO.Directory]::CreateDirectory([IO.Path]::GetDirectoryName($cache))
# Only one process can open the lock; the others end here.
$lock = [IO.File]::Open("$cache.lock", 'OpenOrCreate', 'Write', 'None')
if (Test-Path -LiteralPath $cache) { exit }
(Get-Process -Id $PID).PriorityClass = 'Idle'
# The other entries belong to earlier builds in the same folder.
$entry.Parent.GetDirectories() | Where-Object Name -ne $entry.Name | Remove-Item -Recurse -ErrorAction Ignore

$env:JAVA_TOOL_OPTIONS = $env:JDK_JAVA_OPTIONS = $null
$arguments = "@$env:settings/java.options", '-Xlog:disable', "-XX:AOTCacheOutput=$cache.part"
if ($cache.EndsWith('window.aot')) {
    # The window runs headless with settings of its own, and closes after its first frame.
    $env:APPDATA = $env:XDG_CONFIG_HOME = $entry.FullName
    $arguments += '--module-path', "$env:app/javafx", '--add-modules', 'javafx.controls', '--enable-native-access=javafx.graphics',
        '-Dglass.platform=Headless', '-Dprism.order=sw', '-Dironwright.closes=true', '-jar', "$env:app/ironwright.jar"
} else {
    $arguments += "@$env:settings/collector.options", '-cp', "$env:app/ironwright.jar", 'dev.ironwright.launcher.Training', $env:trainingmodel
}
$training = Start-Process $env:java -ArgumentList ($arguments | ForEach-Object { "`"$_`"" }) -NoNewWindow -PassThru `
    -RedirectStandardOutput "$cache.output" -RedirectStandardError "$cache.errors"
# The exit code is available only if the handle was read while the process ran.
$null = $training.Handle
$deadline = (Get-Date).AddMinutes($timeLimitMinutes)
$problem = 'failed'
while (-not $training.WaitForExit(200)) {
    $isRebuilding = -not (Test-Path -LiteralPath "$env:app/build-id")
    if ($isRebuilding -or (Get-Date) -gt $deadline) {
        # A second JVM writes the cache.
        taskkill /F /T /PID $training.Id
        if ($isRebuilding) { exit }
        $problem = "took more than $timeLimitMinutes minutes"
    }
}
if ($training.ExitCode -eq 0 -and (Test-Path -LiteralPath "$cache.part")) {
    [IO.File]::Move("$cache.part", $cache)
    [IO.File]::Delete("$cache.log")
    exit
}
$retry = 'after this command'
if (Test-Path -LiteralPath "$cache.log") {
    $retry = 'in an hour'
    [IO.File]::WriteAllText("$cache.paused", 'paused')
}
[IO.File]::WriteAllText("$cache.log", [IO.File]::ReadAllText("$cache.output") + [IO.File]::ReadAllText("$cache.errors"))
[IO.File]::WriteAllLines("$cache.notice", [string[]]@(
    "Ironwright starts more slowly, because the training of its start-up cache $problem. It tries again $retry.",
    "The log is $cache.log"))
