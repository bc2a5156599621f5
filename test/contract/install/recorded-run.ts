/** Runs `metallbctl install` on a recorded cluster, as far as its plan. */
import { sha256 } from '../../../src/adapters/system/hash.ts'
import { parseCommand } from '../../../src/apps/cli/command.ts'
import { INSTALL, optionsOf } from '../../../src/apps/cli/install/flags.ts'
import { productOf } from '../../../src/apps/cli/install/product.ts'
import type { ImageSource } from '../../../src/install/index.ts'
import { makePlan } from '../../../src/install/plan/index.ts'
import { readCluster } from '../../../src/install/read/index.ts'
import type { Host, Request } from '../../../src/install/request.ts'
import type { LocalImages } from '../../../src/ports/index.ts'
import { fakeHost } from '../../../src/testing/install/host.ts'
import { RecordedCluster, type Recording } from './recorded-cluster.ts'

const ARCHIVE = ' --images ARCHIVE'
const RELEASE_REGISTRY = 'registry.example.com/lb'
const product = { ...productOf(), version: '1.2.3', chart: 'CHART' }
const archive = { tagFor: async _architectures => '1.2.3-deploy.abc' } as LocalImages
const invocation = {
  metallbctl: 'kubectl metallb',
  install: 'kubectl metallb install',
  context: 'lan',
  kubeconfig: undefined,
}

export async function planFor(recording: Recording) {
  const isLocal = recording.args.endsWith(ARCHIVE)
  const options = optionsOf(parseCommand(INSTALL, recording.args.replace(ARCHIVE, '').split(' ')), '/')
  const registry = recording.isOfClone ? undefined : RELEASE_REGISTRY
  const request: Request = {
    options: isLocal ? { ...options, images: 'ARCHIVE' } : options,
    source: isLocal ? { kind: 'local' } : sourceOf(options.images, registry),
    invocation,
    product: { ...product, registry },
  }
  const ports = { ...fakeHost(), programs: new RecordedCluster(recording), images: isLocal ? archive : undefined }
  const observation = await readCluster({ ...ports, hash: sha256 } as Partial<Host> as Host, request)
  return { plan: makePlan(JSON.parse(JSON.stringify(observation)), request), observation, request }
}

function sourceOf(named: string | undefined, ofRelease: string | undefined): ImageSource {
  if (named) return { kind: 'registry', registry: named }
  return ofRelease ? { kind: 'release', registry: ofRelease } : { kind: 'none' }
}
