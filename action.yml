name: Check protocols with Ironwright
description: Model-checks distributed protocols and shows counterexamples in the job summary
inputs:
  protocols:
    description: The Java files, seeded bugs (Ticket.java:keeps-it) or source folders to check, one per line
    required: true
  options:
    description: Options of `ironwright check`, such as `--max-time 5m --set hosts=4`
    default: ''
  format:
    description: The format of the reports, junit or sarif
    default: junit
  reports:
    description: The folder for reports and traces
    default: ironwright-reports
runs:
  using: composite
  steps:
    - id: prepare
      name: Look for JDK 25
      shell: bash
      env:
        ACTION: ${{ github.action_path }}
      run: |
        key=$("$ACTION/.ci/cached-build" key)
        java=$(. "$ACTION/.mvn/find-jdk.sh" 2>/dev/null && echo "$JAVA_HOME") || true
        echo "key=ironwright-$RUNNER_OS-$RUNNER_ARCH-$key" >>"$GITHUB_OUTPUT"
        echo "java=$java" >>"$GITHUB_OUTPUT"
    # These inputs preserve the job's JAVA_HOME, PATH, MAVEN_ARGS and Maven settings.
    - id: java
      if: steps.prepare.outputs.java == ''
      uses: actions/setup-java@v6
      with:
        distribution: temurin
        java-version: 25
        set-default: false
        settings-path: ${{ runner.temp }}/ironwright-settings
        show-download-progress: true
        problem-matcher: false
    - id: cache
      uses: actions/cache/restore@v6
      with:
        path: ${{ runner.temp }}/${{ steps.prepare.outputs.key }}
        key: ${{ steps.prepare.outputs.key }}
    - name: Build or restore Ironwright
      shell: bash
      env:
        IRONWRIGHT_JAVA_HOME: ${{ steps.prepare.outputs.java || steps.java.outputs.path }}
        ACTION: ${{ github.action_path }}
        BUILD: ${{ runner.temp }}/${{ steps.prepare.outputs.key }}
      run: '"$ACTION/.ci/cached-build" "$BUILD"'
    # actions/cache alone would save the build only if the job succeeds.
    - if: steps.cache.outputs.cache-hit != 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ runner.temp }}/${{ steps.prepare.outputs.key }}
        key: ${{ steps.prepare.outputs.key }}
    - name: Check protocols
      shell: bash
      env:
        IRONWRIGHT_JAVA_HOME: ${{ steps.prepare.outputs.java || steps.java.outputs.path }}
        # A start-up cache would be ready only after the job.
        IRONWRIGHT_START_CACHE: 'off'
        PROTOCOLS: ${{ inputs.protocols }}
        OPTIONS: ${{ inputs.options }}
        FORMAT: ${{ inputs.format }}
        REPORTS: ${{ inputs.reports }}
        ACTION: ${{ github.action_path }}
      run: |
        protocols=()
        while IFS=$' \t\r' read -r line; do
          [ -z "$line" ] || protocols+=("$line")
        done <<<"$PROTOCOLS"
        "$ACTION/.ci/check-protocols" "$REPORTS" "$FORMAT" "$OPTIONS" "${protocols[@]}"
