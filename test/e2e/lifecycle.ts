/**
 * The life of an installation, with the real tools and the daemons in their images: switch from upstream, upgrade and roll back
 * under load, remove, install on the empty cluster. All tags stand for the image of this checkout; upgrade.test.ts has two releases.
 */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import { type Lab, must, startLab, waitFor } from '../../src/lab/index.ts'
import { HELM, helmMissing } from '../contract/helm.ts'
import { imageRoot, whyNoImages } from './image-root.ts'
import { Rollouts } from './rollouts.ts'
import { Traffic } from './traffic.ts'
import { upstreamManifest, withNamesOfChart, writeUpstreamChart } from './upstream-release.ts'

/** Shell commands for each step. $UPSTREAM_MANIFEST and $UPSTREAM_CHART are upstream's objects with our images. */
interface Commands {
  readonly installUpstream: string
  /** Installs the tag `dev`, over upstream or on an empty cluster. */
  readonly install: string
  /** Installs the tag `next`. */
  readonly upgrade: string
  readonly rollBack: string
  readonly backToUpstream?: string
  readonly remove: string
}

const GLOBAL_KINDS =
  'namespaces,customresourcedefinitions,clusterroles,clusterrolebindings,validatingwebhookconfigurations'

export function testLifecycle(tool: string, commands: Commands): void {
  const upstream = upstreamManifest()
  let lab: Lab
  let rollouts: Rollouts
  let traffic: Traffic

  function shell(script: string): Promise<string> {
    const env = {
      ...{ KUBECONFIG: lab.kubeconfig, HOME: lab.dir, HELM_NAMESPACE: 'metallb-system' },
      ...{ UPSTREAM_MANIFEST: join(lab.dir, 'upstream.yaml'), UPSTREAM_CHART: join(lab.dir, 'upstream') },
    }
    return must(['bash', '-ec', `helm() { command '${HELM}' "$@"; }\n${script}`], { env })
  }

  /** Runs the commands, and waits until the rollout of this tag is complete. */
  async function rollOut(script: string, tag: string): Promise<void> {
    await shell(script)
    const expected = new Set(['controller', 'speaker'].map(name => `metallb-ts/${name}:${tag}`))
    const isComplete = async () =>
      isDeepStrictEqual(new Set(rollouts.images), expected) && (await rollouts.isComplete())
    await Promise.race([rollouts.running, waitFor(isComplete, `all Pods to run the tag ${tag}`)])
  }

  const underLoad = (step: string, script: string, tag: string) =>
    test(`${step} moves no address and fails no request`, () => traffic.isUndisturbedBy(() => rollOut(script, tag)))

  describe(`an installation by ${tool}`, { skip: whyNoImages() ?? helmMissing() }, () => {
    before(async () => {
      await imageRoot()
      lab = await startLab({ name: `by-${tool}`, nodes: 2, metallb: false })
      await shell('kubectl delete --ignore-not-found -k deploy')
      rollouts = new Rollouts(lab)
      if (upstream === undefined) await rollOut(commands.install, 'dev')
      else {
        writeFileSync(join(lab.dir, 'upstream.yaml'), upstream)
        writeUpstreamChart(join(lab.dir, 'upstream'), withNamesOfChart(upstream))
        await rollOut(commands.installUpstream, 'upstream')
      }
      traffic = await Traffic.start(lab)
    })

    after(async () => {
      await rollouts?.stop()
      await lab?.close()
    })

    if (upstream !== undefined) underLoad('the switch from upstream', commands.install, 'dev')
    else
      console.log(
        `not tested: the switch from upstream by ${tool}. Set UPSTREAM_MANIFESTS to a folder with its metallb-native.yaml`,
      )
    underLoad('an upgrade', commands.upgrade, 'next')
    underLoad('a rollback', commands.rollBack, 'dev')
    if (upstream !== undefined && commands.backToUpstream !== undefined)
      underLoad('the return to upstream', commands.backToUpstream, 'upstream')

    test('the removal leaves nothing behind', async () => {
      await shell(commands.remove)
      await waitFor(() => rollouts.images.length === 0, 'all Pods to end')
      assert.doesNotMatch(await shell(`kubectl get ${GLOBAL_KINDS} -o name`), /metallb|frr/)
    })

    test('after a new installation the Services respond on the same addresses', async () => {
      await rollOut(commands.install, 'dev')
      assert.deepEqual((await Traffic.start(lab)).addresses, traffic.addresses)
      await traffic.ownersAreTheSame()
    })
  })
}
