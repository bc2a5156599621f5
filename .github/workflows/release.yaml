# For a version's tag: images and chart go to the repository's registry, the files to a release of the forge.
# With the secrets COSIGN_KEY and COSIGN_PASSWORD they are signed. The manual goes to GitHub Pages.
name: Release

on:
  push:
    tags: ['v*']
  workflow_dispatch: # choose the tag as the ref

permissions:
  contents: read

jobs:
  tag:
    runs-on: ubuntu-24.04
    outputs:
      registry: ${{ steps.names.outputs.registry }}
      url: ${{ steps.names.outputs.url }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - name: Compare the tag with package.json
        run: |
          tag="v$(jq --raw-output .version package.json)"
          if [ "$GITHUB_REF" != "refs/tags/$tag" ]; then
            echo "::error::Start this workflow from the tag $tag, not from $GITHUB_REF."
            exit 1
          fi
      - name: Name the registry and the place of the files
        id: names
        run: |
          echo "registry=ghcr.io/${GITHUB_REPOSITORY,,}" >>"$GITHUB_OUTPUT"
          echo "url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/releases/download/$GITHUB_REF_NAME" >>"$GITHUB_OUTPUT"

  test:
    needs: tag
    runs-on: ubuntu-24.04
    container: node:26-bookworm
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the record names earlier commits
          persist-credentials: false
      - name: Check that every part of the tests has passed
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          missing=$(node tools/test/main.ts --release --json)
          if [ "$missing" != '[]' ]; then
            echo "::error::Run npm run test:release. The record lacks a pass of $missing."
            exit 1
          fi

  build:
    needs: [tag, test]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: node:26-bookworm # the images take their libraries from the Debian that builds them
    defaults:
      run:
        shell: bash
    permissions:
      contents: read
      packages: write
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Install cosign, skopeo and the npm packages
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          source tools/setup.sh
          install_packages
          install_debian skopeo=skopeo gpgv=gpgv xz=xz-utils
          install_release_tools
          echo "$CACHE/release/bin" >>"$GITHUB_PATH"
      - name: Compare the images' Node.js with its signed release
        run: node tools/release/official-node.ts
      - name: Build and push
        env:
          REGISTRY: ${{ needs.tag.outputs.registry }}
          URL: ${{ needs.tag.outputs.url }}
          TOKEN: ${{ github.token }}
          COSIGN_KEY: ${{ secrets.COSIGN_KEY }}
          COSIGN_PASSWORD: ${{ secrets.COSIGN_PASSWORD }}
        run: |
          # skopeo and cosign both read this file.
          skopeo login ghcr.io --authfile ~/.docker/config.json --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
          npm run release -- --registry "$REGISTRY" --url "$URL" ${COSIGN_KEY:+--key env://COSIGN_KEY}
      - uses: actions/upload-artifact@v4
        with:
          name: release
          path: build/release

  publish:
    needs: build
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v4
        with:
          name: release
      - run: gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --generate-notes ./*
        env:
          GH_TOKEN: ${{ github.token }}

  site:
    needs: [tag, publish]
    runs-on: ubuntu-24.04
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/configure-pages@v5
        id: pages
      - run: npm run docs -- --build
        env:
          SITE_BASE: ${{ steps.pages.outputs.base_path }}/
          SITE_REGISTRY: ${{ needs.tag.outputs.registry }}
          SITE_URL: ${{ needs.tag.outputs.url }}
      - uses: actions/upload-pages-artifact@v3
        with:
          path: build/site
      - uses: actions/deploy-pages@v4
        id: deployment
