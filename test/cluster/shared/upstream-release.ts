/** Upstream's installations, to switch from. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parseManifests } from '../../framework/deploy/manifests.ts'
import { readUpstream, withOurImages } from '../../framework/upstream-files.ts'

/** Makes a rendered file take the two images from the values, as upstream's chart does. */
export function withImagesFromValues(text: string): string {
  const image = '{{ .Values.$1.image.repository }}:{{ .Values.$1.image.tag | default "$2" }}'
  return text.replaceAll(/quay\.io\/metallb\/(controller|speaker):(v[\d.]+)/g, image)
}

/** Writes a chart with the objects and default values of that version of upstream's chart, and returns its folder. */
export function writeUpstreamChart(
  folder: string,
  version: string,
  change = (text: string) => text,
  file: 'chart-rendered.yaml' | 'chart-native-rendered.yaml' = 'chart-rendered.yaml',
): string {
  mkdirSync(join(folder, 'templates'), { recursive: true })
  const chart = { apiVersion: 'v2', name: 'metallb', version, appVersion: `v${version}` }
  writeFileSync(join(folder, 'Chart.yaml'), JSON.stringify(chart))
  writeFileSync(join(folder, 'values.yaml'), readUpstream('chart-values.yaml', version))
  writeFileSync(join(folder, 'templates/objects.yaml'), change(readUpstream(file, version)))
  return folder
}

/** Makes the objects of the chart 0.16 run in a cluster without FRR: native mode, with our images. */
export function inNativeMode(text: string): string {
  const changed = withOurImages(text)
    .replaceAll('value: frr-k8s', 'value: native')
    // As in upstream's manifests. With 0, a speaker is killed before it can hand its addresses over.
    .replaceAll('terminationGracePeriodSeconds: 0', 'terminationGracePeriodSeconds: 2')
  const objects = parseManifests(changed).filter(({ metadata }) => !/frr-?k8s/.test(metadata.name))
  return objects.map(object => JSON.stringify(object)).join('\n---\n')
}
