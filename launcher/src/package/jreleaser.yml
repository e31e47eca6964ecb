# Recipes for package managers, from the output of `./ironwright package` on each system: see .github/workflows/release.yml.
# The owner of the repository is that of the workflow; tokens come from its secrets.
project:
  name: ironwright
  version: "@version@"
  description: Model checker for distributed protocols written in Java
  longDescription: >-
    A workbench for distributed protocols: write one as Java records, explore every state within bounds, see how a
    claim breaks, and run what was checked.
  license: Apache-2.0
  inceptionYear: "2026"
  authors: [The Ironwright authors]
  tags: [model-checker, distributed-systems, protocols, java]
  links:
    homepage: https://github.com/{{Env.GITHUB_REPOSITORY}}
    license: https://github.com/{{Env.GITHUB_REPOSITORY}}/blob/main/LICENSE
  languages:
    java:
      groupId: dev.ironwright
      version: "25"
      mainClass: dev.ironwright.launcher.Main

release:
  github:
    owner: "{{Env.GITHUB_REPOSITORY_OWNER}}"
    name: ironwright
    tagName: "v{{projectVersion}}"
    draft: true
    changelog: {formatted: ALWAYS}

# There is no JBang recipe, because it would need the launcher on Maven Central.
distributions:
  # Includes a Java runtime.
  ironwright:
    type: JLINK
    executable: {name: ironwright, windowsExtension: cmd}
    artifacts:
      - {path: "{{Env.PACKAGES}}/ironwright-{{projectVersion}}-linux-amd64.tar.gz", platform: linux-x86_64}
      - {path: "{{Env.PACKAGES}}/ironwright-{{projectVersion}}-mac-aarch64.tar.gz", platform: osx-aarch_64}
      - {path: "{{Env.PACKAGES}}/ironwright-{{projectVersion}}-windows-amd64.zip", platform: windows-x86_64}
    # winget links programs only, not start scripts.
    scoop: {active: RELEASE}

  # Requires an installed JDK 25. JReleaser's Homebrew and SDKMAN packagers ignore archives other than zips.
  ironwright-jdk:
    # With JAVA_BINARY, the formula would have one download for all platforms.
    type: BINARY
    executable: {name: ironwright, windowsExtension: cmd}
    artifacts:
      - {path: "{{Env.PACKAGES}}/ironwright-{{projectVersion}}-linux-amd64-no-runtime.zip", platform: linux-x86_64}
      - {path: "{{Env.PACKAGES}}/ironwright-{{projectVersion}}-mac-aarch64-no-runtime.zip", platform: osx-aarch_64}
      - {path: "{{Env.PACKAGES}}/ironwright-{{projectVersion}}-windows-amd64-no-runtime.zip", platform: windows-x86_64}
    brew: {active: RELEASE, formulaName: ironwright, multiPlatform: true, dependencies: {"openjdk@25": "null"}}
    sdkman:
      active: RELEASE
      candidate: ironwright
      consumerKey: "{{Env.SDKMAN_KEY}}"
      consumerToken: "{{Env.SDKMAN_TOKEN}}"

# Attached to the release, without a recipe.
files:
  artifacts:
    - path: "{{Env.PACKAGES}}/ironwright_{{projectVersion}}_amd64.deb"
