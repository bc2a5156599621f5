/** frr-k8s takes seconds for each change, so a move leaves the router without a route. That is no fault. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { resultText } from '../../../src/apps/cli/failover-test/text.ts'
import type { TestResult } from '../../../src/inspect/failover-test/index.ts'
import {
  emptyCluster,
  kubectl,
  metallbctl,
  NAMESPACE,
  reach,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { startRouter } from '../../framework/kubernetes/installation.ts'
import { hasBfdWithEveryNode, serveByBgp } from '../shared/modes.ts'

test("metallbctl test passes the chart's default mode with high availability, and the connection survives", async t => {
  await emptyCluster()
  await shell(`helm install metallb deploy/helm/metallb --namespace ${NAMESPACE} --create-namespace \
    --set highAvailability=true`)
  await rolledOut()
  assert.match(await kubectl('get', 'daemonsets', '--output=name'), /frr-k8s/)
  const router = await startRouter()
  t.after(() => router.stop())
  await reach(await serveByBgp())
  await hasBfdWithEveryNode(router)

  const { code, stdout, stderr } = await metallbctl('test', '--yes', '-n', 'default', '-o', 'json')
  const result: TestResult = JSON.parse(stdout)
  assert.ok(result.verdict, stderr)
  t.diagnostic(resultText(result, {}))
  assert.deepEqual(
    result.nodes.map(({ status, move }) => `${status} ${move?.hasKeptConnection}`),
    ['pass true', 'pass true'],
  )
  assert.equal(code, 0)
})
