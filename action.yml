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
    - uses: actions/setup-java@v4
      with:
        distribution: temurin
        java-version: 25
    - uses: actions/cache@v4
      with:
        path: ~/.m2/repository
        key: ironwright-${{ runner.os }}
    - shell: bash
      env:
        PROTOCOLS: ${{ inputs.protocols }}
        OPTIONS: ${{ inputs.options }}
        FORMAT: ${{ inputs.format }}
        REPORTS: ${{ inputs.reports }}
        ACTION: ${{ github.action_path }}
      run: |
        protocols=()
        while IFS= read -r line; do
          [ -z "$line" ] || protocols+=("$line")
        done <<<"$PROTOCOLS"
        "$ACTION/.ci/check-protocols" "$REPORTS" "$FORMAT" "$OPTIONS" "${protocols[@]}"
