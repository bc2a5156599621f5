/** The chart and the all-in-one files of a release: those of deploy/, with its registry and version. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PLACEHOLDER_REGISTRY } from '../../src/core/kubernetes/images.ts'
import { chartWithVersion, withImages } from './version.ts'

const DEPLOY = join(import.meta.dirname, '../../deploy')

interface Release {
  /** What stands before `/controller` and `/speaker` in the names of the images. */
  readonly registry: string
  readonly version: string
}

export function writeChart(folder: string, { registry, version }: Release): void {
  cpSync(join(DEPLOY, 'helm/metallb'), folder, { recursive: true })
  rewrite(join(folder, 'Chart.yaml'), text => chartWithVersion(text, version))
  rewrite(join(folder, 'values.yaml'), text => text.replaceAll(PLACEHOLDER_REGISTRY, registry))
}

export function writeAllInOne(folder: string, { registry, version }: Release): void {
  mkdirSync(folder, { recursive: true })
  for (const file of readdirSync(join(DEPLOY, 'all-in-one'))) {
    const text = readFileSync(join(DEPLOY, 'all-in-one', file), 'utf8')
    writeFileSync(join(folder, file), withImages(text, version, registry))
  }
}

function rewrite(file: string, change: (text: string) => string): void {
  writeFileSync(file, change(readFileSync(file, 'utf8')))
}
