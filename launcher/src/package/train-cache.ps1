# Started by ironwright.cmd after a package's first command: creates the start-up cache (JEP 514) in the folder
# $env:untrained. The variables java, app and settings also come from that script. A failure leaves no cache.
param([switch]$Detached)
$ErrorActionPreference = 'Stop'

if (-not $Detached) {
    # The new process has its own console and none of the caller's handles, so no pipe waits for it.
    Start-Process powershell -WindowStyle Hidden -WorkingDirectory $env:SystemRoot `
        -ArgumentList "-NoProfile -NonInteractive -ExecutionPolicy Bypass -File `"$PSCommandPath`" -Detached"
    exit
}

(Get-Process -Id $PID).PriorityClass = 'Idle'
$entry = Get-Item -LiteralPath $env:untrained
# The other entries belong to earlier builds in the same folder.
$entry.Parent.GetDirectories() | Where-Object Name -ne $entry.Name | Remove-Item -Recurse -ErrorAction Ignore
$env:JAVA_TOOL_OPTIONS = $env:JDK_JAVA_OPTIONS = $null
$unfinishedCache = Join-Path $entry.FullName 'unfinished.aot'
& $env:java "@$env:settings\java.options" "@$env:settings\collector.options" '-Xlog:disable' `
    "-XX:AOTCacheOutput=$unfinishedCache" '-cp' "$env:app\ironwright.jar" `
    'dev.ironwright.launcher.Training' "$env:app\training"
if ($LASTEXITCODE -eq 0) { Rename-Item -LiteralPath $unfinishedCache 'ironwright.aot' }
