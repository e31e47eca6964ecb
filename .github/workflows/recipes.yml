# Updates the package managers once a release is public. The files of a draft cannot be downloaded.
name: recipes
on:
  release:
    types: [released]
permissions:
  contents: read
jobs:
  recipes:
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0}
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25, cache: maven}
      - run: gh release download "$GITHUB_REF_NAME" --dir target/packages
        env:
          GH_TOKEN: ${{ github.token }}
      - run: .ci/recipes publish
        env:
          PACKAGES: target/packages
          JRELEASER_GITHUB_TOKEN: ${{ secrets.RELEASE_TOKEN }}
          SDKMAN_KEY: ${{ secrets.SDKMAN_KEY }}
          SDKMAN_TOKEN: ${{ secrets.SDKMAN_TOKEN }}
