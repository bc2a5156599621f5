/** `metallbctl ui` in Chromium, while the API server or its etcd hangs. */
import { after, before, describe, test } from 'node:test'
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import { type Opened, openConsole, untilOutOfDate } from '../../framework/console/browser.ts'
import { apply, configure } from '../../framework/kubernetes/cluster.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { signalOn } from '../../framework/kubernetes/machine.ts'
import { layer2Yaml, serviceYaml } from '../../framework/workloads/index.ts'

describe('the console', () => {
  let opened: Opened

  before(async () => {
    await install('native')
    await configure(layer2Yaml('lan', SERVICE_RANGE))
    opened = await openConsole({ kubeconfig: process.env.KUBECONFIG! })
  })
  after(() => opened?.close())

  // Without etcd, the API server still answers pings, and keeps the watches open.
  for (const program of ['kube-apiserver', 'etcd'])
    test(`says since when it is out of date while ${program} hangs, and then follows the cluster again`, async t => {
      const { page } = opened
      const signal = (name: NodeJS.Signals) => signalOn('node1', new RegExp(`^${program} `), name)
      const noticed = untilOutOfDate(page, 'the API server does not answer', () => signal('SIGSTOP'))
      t.diagnostic(`it said so after ${await noticed.finally(() => signal('SIGCONT'))} ms`)
      await page.locator('.connection', { hasText: 'Live' }).waitFor()
      await apply(serviceYaml(`after-${program}`, 'none'))
      await page.getByText(`default/after-${program}`).first().waitFor()
    })
})
