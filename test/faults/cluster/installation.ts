/** Pods of MetalLB that do not start or do not work. */

import assert from 'node:assert/strict'
import { generateKeyPairSync } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { kubectl, metallbctl, podsOf, rolledOut, shell } from '../../framework/kubernetes/cluster.ts'
import { machine } from '../../framework/kubernetes/machine.ts'
import { until } from '../../framework/until.ts'
import type { Fault } from '../fault.ts'
import { service } from '../objects.ts'
import { all } from '../scene.ts'
import { answers, inTurn, newClientFails } from '../symptoms.ts'
import { change, changeSpeakerContainer, logShows, podsShow, withNewSpeakers } from './scene.ts'

/** As in a renewal of all certificates: the tokens that the Pods have are no longer valid. */
async function replaceSigningKey(): Promise<void> {
  const server = machine('node1')
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  writeFileSync(join(server.dir, 'accounts.key'), privateKey.export({ type: 'pkcs1', format: 'pem' }))
  await server.kill(/^kube-(apiserver|controller-manager) /)
  await server.startDaemons()
}

async function noSpeakerIsReady(): Promise<void> {
  const areUnready = async () => (await podsOf('speaker')).every(({ status }) => !status?.containerStatuses?.[0]?.ready)
  await until(areUnready, 'the speakers to be unready')
}

const RESTART = 'kubectl -n metallb-system rollout restart deployment/controller daemonset/speaker'

async function statusShowsStaleSpeakers(): Promise<void> {
  const output = (await metallbctl('status')).stdout.replace(/\s+/g, ' ')
  assert.match(output, /Services (\d+)\/\1 announced.* they serve their last state/)
  assert.ok(output.includes(RESTART), output)
}

export const INSTALLATION: readonly Fault[] = [
  {
    name: 'Pod Security forbids the speakers',
    async provoke() {
      const labels = { 'pod-security.kubernetes.io/enforce': 'baseline' }
      const allow = await change('namespace/metallb-system', { metadata: { labels } })
      // Unless it changes, the DaemonSet waits for many minutes before it tries again.
      const retry = () => kubectl('annotate', '--overwrite', 'daemonset/speaker', `repaired=${Date.now()}`)
      return withNewSpeakers(all(retry, allow))
    },
    shows: podsShow('speaker', /"items": \[\]/),
    advises: /PodSecurity/,
  },
  {
    name: 'the speakers have no ClusterRole',
    provoke: async () =>
      withNewSpeakers(
        await change('clusterrolebinding/metallb-system:speaker', {
          subjects: [{ kind: 'ServiceAccount', name: 'speaker', namespace: 'metallb' }],
        }),
      ),
    shows: logShows('speaker', /forbidden/),
    advises: /forbidden|Role/,
  },
  {
    name: 'the speakers lack NET_RAW',
    provoke: () => changeSpeakerContainer({ securityContext: { capabilities: { add: null } } }),
    shows: inTurn(logShows('speaker', /NET_RAW|EPERM|not permitted/), newClientFails),
    advises: /NET_RAW/,
  },
  {
    name: 'the controller may not write the status of Services',
    async provoke(scene) {
      const role = 'clusterrole/metallb-system:controller'
      const { rules } = JSON.parse(await kubectl('get', role, '--output=json')) as { rules: { resources?: string[] }[] }
      const undo = await change(role, { rules: rules.filter(rule => !rule.resources?.includes('services/status')) })
      return all(undo, await scene.create(service('unwritten')))
    },
    service: 'unwritten',
    shows: logShows('controller', /forbidden/),
    says: /services\/status/,
  },
  {
    name: 'the speakers get an unknown flag',
    provoke: () => changeSpeakerContainer({ args: ['--port=9120', '--loglevel=debug'] }),
    shows: podsShow('speaker', /exitCode/),
    advises: /loglevel/,
  },
  {
    name: 'the API server refuses the tokens of the running Pods',
    async provoke() {
      await replaceSigningKey()
      return () => shell(RESTART).then(rolledOut)
    },
    shows: inTurn(noSpeakerIsReady, answers, statusShowsStaleSpeakers),
    says: /401 Unauthorized.* they serve their last state/,
    advises: new RegExp(RESTART),
  },
]
