#!/usr/bin/env bash
# Fills a folder for UPSTREAM_MANIFESTS from the tags of upstream and of the Gateway API: upstream-files.sh FOLDER
# What the folder has already stays. test/framework/upstream-files.ts reads it.
caller=$PWD
source "$(dirname "$0")/setup.sh"

mapfile -t RELEASES < <(grep '^[0-9]' tools/upstream-releases.txt)
GATEWAY_API=1.5.1

[ $# = 1 ] && [ -n "$1" ] || stop "usage: bash tools/upstream-files.sh FOLDER"
install_helm_3
cd "$caller"
mkdir -p "$1/releases"
cd "$1"
# Files are collected here and then moved, so that an interrupted run leaves no half release.
work=$(mktemp -d .work.XXXXXX)
trap 'rm -r "$work"' EXIT

# Unpacks a tag into $work/source, and makes an empty $work/files: download REPOSITORY VERSION
download() {
  local url="https://github.com/$1/archive/refs/tags/v$2.tar.gz"
  echo "metallb: downloading $url"
  curl --fail --silent --show-error --location --retry 3 --output "$work/archive" "$url" ||
    stop "$url could not be downloaded: see the message above"
  rm -rf "$work/source"
  mkdir "$work/source" "$work/files"
  tar -xzf "$work/archive" --strip-components=1 -C "$work/source"
}

render_chart() {
  "$CACHE/helm-3/bin/helm" template metallb "$work/source/charts/metallb" --namespace metallb-system "$@"
}

for version in "${RELEASES[@]}"; do
  [ ! -d "releases/$version" ] || continue
  download metallb/metallb "$version"
  cp "$work"/source/config/manifests/metallb-*.yaml "$work/files"
  cp "$work/source/charts/metallb/values.yaml" "$work/files/chart-values.yaml"
  render_chart >"$work/files/chart-rendered.yaml"
  render_chart --set speaker.frr.enabled=false,frrk8s.enabled=false >"$work/files/chart-native-rendered.yaml"
  mv "$work/files" "releases/$version"
done

if [ ! -d gateway-api ]; then
  download kubernetes-sigs/gateway-api "$GATEWAY_API"
  cp "$work"/source/config/crd/standard/*.yaml "$work/files"
  mv "$work/files" gateway-api
fi
