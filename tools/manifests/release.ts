/** The chart and the all-in-one files of a release: those of deploy/, with its registry and version. */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { BundledFiles, copyChart } from '../../src/adapters/install/index.ts'
import { chartWithVersion, withImages } from './version.ts'

const DEPLOY = join(import.meta.dirname, '../../deploy')

interface Release {
  /** What stands before `/controller` and `/speaker` in the names of the images. */
  readonly registry: string
  readonly version: string
}

export function writeChart(folder: string, { registry, version }: Release): void {
  copyChart(new BundledFiles(), folder, registry)
  const file = join(folder, 'Chart.yaml')
  writeFileSync(file, chartWithVersion(readFileSync(file, 'utf8'), version))
}

export function writeAllInOne(folder: string, { registry, version }: Release): void {
  mkdirSync(folder, { recursive: true })
  for (const file of readdirSync(join(DEPLOY, 'all-in-one'))) {
    const text = readFileSync(join(DEPLOY, 'all-in-one', file), 'utf8')
    writeFileSync(join(folder, file), withImages(text, version, registry))
  }
}
