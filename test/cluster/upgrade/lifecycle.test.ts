/**
 * The life of an installation with each tool: switch from upstream and go back under load, remove, install on the empty
 * cluster. All tags stand for the image of this checkout.
 */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, describe, test } from 'node:test'
import { VERSION } from '../../../tools/manifests/version.ts'
import { dir, emptyCluster, globalObjects, NAMESPACE, shell } from '../../framework/kubernetes/cluster.ts'
import { metallbResource, removalScripts, runsOnly } from '../../framework/kubernetes/installation.ts'
import { Load } from '../../framework/traffic/load.ts'
import { until } from '../../framework/until.ts'
import { needsUpstream, newestUpstream, readUpstream, withOurImages } from '../../framework/upstream-files.ts'
import { inNativeMode, writeUpstreamChart } from '../shared/upstream-release.ts'

/** Shell commands for each step. $UPSTREAM_MANIFEST and $UPSTREAM_CHART are upstream's objects with our images. */
interface Commands {
  readonly installUpstream: string
  /** Installs the tag of this version, over upstream or on an empty cluster. */
  readonly install: string
  /** Installs the tag `next`, and this version again. helm-upgrade and service-records do it for the other tools. */
  readonly next?: { readonly upgrade: string; readonly rollBack: string }
  readonly backToUpstream?: string
  readonly remove: string
}

const TOOLS: Readonly<Record<string, Commands>> = {
  kubectl: {
    installUpstream: 'kubectl apply -f "$UPSTREAM_MANIFEST"',
    install: 'kubectl apply -k deploy',
    backToUpstream: `
      kubectl -n metallb-system patch deployment controller --patch '{"spec": {"replicas": 1}}'
      kubectl apply -f "$UPSTREAM_MANIFEST"`,
    remove: 'kubectl delete --ignore-not-found -k deploy',
  },
  Helm: {
    installUpstream: 'helm install --create-namespace metallb "$UPSTREAM_CHART"',
    install: `helm upgrade --install --create-namespace metallb deploy/helm/metallb --reset-then-reuse-values \
      --set frrk8s.enabled=false,controller.image.tag=${VERSION},speaker.image.tag=${VERSION}`,
    backToUpstream: 'helm rollback metallb 1',
    remove: removalScripts().helm,
  },
  'the operator': {
    installUpstream: 'kubectl apply -f "$UPSTREAM_MANIFEST"',
    install: `
      kubectl apply -k deploy/operator
      echo '${metallbResource()}' | kubectl apply -f -
      kubectl -n metallb-system wait --for=condition=Available metallb/metallb --timeout=5m`,
    next: {
      upgrade: `sed 's/:${VERSION}/:next/' deploy/all-in-one/metallb-operator.yaml | kubectl apply -f -`,
      rollBack: 'kubectl apply -k deploy/operator',
    },
    remove: 'kubectl -n metallb-system delete metallb metallb; kubectl delete --ignore-not-found -k deploy/operator',
  },
}

const ENV = {
  HELM_NAMESPACE: NAMESPACE,
  UPSTREAM_MANIFEST: join(dir, 'upstream.yaml'),
  UPSTREAM_CHART: join(dir, 'upstream-with-our-images'),
}

/** Runs the commands, and waits until the rollout of this tag is complete. */
async function rollOut(script: string, tag: string): Promise<void> {
  await shell(script, ENV)
  await runsOnly(tag)
}

for (const [tool, commands] of Object.entries(TOOLS))
  describe(`an installation by ${tool}`, needsUpstream(), () => {
    let load: Load
    const underLoad = (step: string, script: string, tag: string) =>
      test(`${step} by ${tool} moves no address and fails no request`, () =>
        load.isUndisturbedBy(() => rollOut(script, tag)))

    before(async () => {
      writeFileSync(ENV.UPSTREAM_MANIFEST, withOurImages(readUpstream('metallb-native.yaml')))
      writeUpstreamChart(ENV.UPSTREAM_CHART, newestUpstream(), inNativeMode)
      await emptyCluster()
      await rollOut(commands.installUpstream, 'upstream')
      load = await Load.start()
    })

    underLoad('the switch from upstream', commands.install, VERSION)
    if (commands.next !== undefined) {
      underLoad('an upgrade', commands.next.upgrade, 'next')
      underLoad('a rollback', commands.next.rollBack, VERSION)
    }
    if (commands.backToUpstream !== undefined) underLoad('the return to upstream', commands.backToUpstream, 'upstream')

    test(`the removal by ${tool} leaves nothing behind`, async () => {
      await shell(commands.remove, ENV)
      await until(async () => (await globalObjects()).length === 0, 'all objects to go')
    })

    test(`after a new installation by ${tool} the Services respond on the same addresses`, async () => {
      await rollOut(commands.install, VERSION)
      assert.deepEqual((await Load.start()).addresses, load.addresses)
      await load.ownersAreTheSame()
    })
  })
