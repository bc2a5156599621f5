/** The registry of the release that run.ts has made. */
import { after, before } from 'node:test'
import { inside } from '../../../src/lab/index.ts'
import { plan } from '../../framework/kubernetes/cluster.ts'
import { readPublished, STORAGE } from '../../framework/kubernetes/setup/published.ts'
import { startRegistry, type TestRegistry } from '../../framework/registry.ts'

/**
 * Runs it during the suite that calls this. containerd pulls without TLS only from a loopback address, so each host has
 * a registry, all with the same contents.
 */
export function withReleaseRegistry(): void {
  const registries: TestRegistry[] = []
  before(async () => {
    for (const { netns } of [plan.client, ...plan.nodes])
      registries.push(await startRegistry(STORAGE, readPublished().port, inside(netns)))
  })
  after(() => Promise.all(registries.map(registry => registry.stop())))
}
