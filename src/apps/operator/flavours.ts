/**
 * The manifests of deploy. A bundle contains them: tools/bundle/bundles.ts puts their text in place of the variable.
 */
import { readFileSync } from 'node:fs'
import { parseAllDocuments } from 'yaml'
import { appliedType, type Flavours } from '../../control/operator/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'

/** Without the objects that are installed with the operator. */
export function readFlavours(): Flavours {
  const read = (path: string): KubeObject[] => {
    const file = new URL(`../../../deploy/${path}.yaml`, import.meta.url)
    const objects = parseAllDocuments(readFileSync(file, 'utf8')).map(document => document.toJS() as KubeObject)
    return objects.filter(object => appliedType(object) !== undefined)
  }
  return {
    native: read('all-in-one/metallb-native'),
    frr: read('all-in-one/metallb-frr'),
    'frr-k8s': read('all-in-one/metallb-frr-k8s'),
    'return-path': read('return-path/return-path'),
  }
}

export function flavours(): Flavours {
  const bundled = process.env.METALLB_BUILD_FLAVOURS
  return bundled === undefined ? readFlavours() : (JSON.parse(bundled) as Flavours)
}
