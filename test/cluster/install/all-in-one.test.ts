/** Installs and deletes the files in deploy/all-in-one with kubectl. The node takes no Pods meanwhile. */
import assert from 'node:assert/strict'
import { globSync } from 'node:fs'
import { basename } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { apply, emptyCluster, globalObjects, kubectl, shell } from '../../framework/kubernetes/cluster.ts'

/** Definitions for the kinds of the Prometheus Operator that accept any content. */
const MONITORING = ['ServiceMonitor', 'PodMonitor', 'PrometheusRule'].map(kind => {
  const [group, plural] = ['monitoring.coreos.com', `${kind.toLowerCase()}s`]
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } }
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Namespaced',
      names: { kind, plural },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  }
})

const files = globSync('deploy/all-in-one/*.yaml').sort()
assert.ok(files.length > 6)

describe('kubectl apply -f', () => {
  before(async () => {
    await emptyCluster()
    await kubectl('taint', 'nodes', '--all', 'no-pods:NoSchedule')
    for (const definition of MONITORING) await apply(JSON.stringify(definition))
  })
  after(() => kubectl('taint', 'nodes', '--all', 'no-pods-'))

  for (const file of files)
    test(`one kubectl apply installs all objects of ${basename(file)}, and kubectl delete removes them`, async () => {
      const created = (await shell(`kubectl apply -f ${file}`)).split('\n')
      assert.ok(created.length > 10)
      for (const line of created) assert.match(line, / created$/)
      // kubectl always patches the rules of a webhook, and prints `configured`.
      for (const line of (await shell(`kubectl apply -f ${file}`)).split('\n'))
        assert.match(line, / unchanged$|^validatingwebhookconfiguration.* configured$/)
      // The namespace is deleted first, together with objects that kubectl deletes afterwards.
      await shell(`kubectl delete --ignore-not-found -f ${file}`)
      assert.deepEqual(await globalObjects(), [])
    })
})
