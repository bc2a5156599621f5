/** Pods of MetalLB that do not start or do not work. */

import assert from 'node:assert/strict'
import { generateKeyPairSync } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { selfSigned } from '../../../src/adapters/http/index.ts'
import { kubectl, metallbctl, podsOf, rolledOut, shell } from '../../framework/kubernetes/cluster.ts'
import { machine } from '../../framework/kubernetes/machine.ts'
import { until } from '../../framework/until.ts'
import type { Fault } from '../fault.ts'
import { document, service } from '../objects.ts'
import { all } from '../scene.ts'
import { answers, atOnce, inTurn, kubectlShows, newClientFails, requestFails } from '../symptoms.ts'
import {
  change,
  changeController,
  changeSpeakerContainer,
  changeSpeakers,
  localApp,
  logShows,
  podIsReady,
  podsShow,
  restart,
  withNewSpeakers,
} from './scene.ts'

const noPodOf = (component: 'controller' | 'speaker') => podsShow(component, /"items": \[\]/)

/** Mounts the files of the ServiceAccount, with ca.crt from another ConfigMap. */
function withAuthority(name: string): object {
  const namespace = { path: 'namespace', fieldRef: { fieldPath: 'metadata.namespace' } }
  const sources = [
    { serviceAccountToken: { path: 'token' } },
    { configMap: { name } },
    { downwardAPI: { items: [namespace] } },
  ]
  const mount = { name: 'account', mountPath: '/var/run/secrets/kubernetes.io/serviceaccount' }
  return {
    volumes: [{ name: 'account', projected: { sources } }],
    containers: [{ name: 'controller', volumeMounts: [mount] }],
  }
}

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
    shows: noPodOf('speaker'),
    advises: /PodSecurity/,
  },
  {
    name: 'the image of the controller cannot be pulled',
    async provoke(scene) {
      const containers = [{ name: 'controller', image: 'registry.example.com/metallb/controller:0.1.0' }]
      const undo = await changeController({ template: { spec: { containers } } })
      await podsShow('controller', /ErrImagePull|ImagePullBackOff/)(scene, '')
      return all(undo, await scene.create(service('waiting')))
    },
    service: 'waiting',
    shows: atOnce,
    says: /ErrImagePull|ImagePullBackOff/,
  },
  {
    name: 'the controller has the certificate of another authority',
    async provoke(scene) {
      const { cert } = selfSigned(['other-ca'], Date.now())
      const data = { 'ca.crt': cert }
      const metadata = { name: 'other-ca', namespace: 'metallb-system' }
      const remove = await scene.create(document({ apiVersion: 'v1', kind: 'ConfigMap', metadata, data }))
      const undo = await changeController({ template: { spec: withAuthority(metadata.name) } })
      await logShows('controller', /unable to verify/)(scene, '')
      return all(undo, remove, await scene.create(service('waiting')))
    },
    service: 'waiting',
    shows: atOnce,
    says: /controller does not accept the certificate/,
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
    name: 'the speakers select no node',
    provoke: () => changeSpeakers({ nodeSelector: { role: 'edge' } }),
    shows: noPodOf('speaker'),
    says: /role=edge/,
  },
  {
    name: 'the controller is scaled to zero',
    async provoke(scene) {
      const undo = await changeController({ replicas: 0 })
      await noPodOf('controller')(scene, '')
      return all(undo, await scene.create(service('unserved')))
    },
    service: 'unserved',
    shows: atOnce,
    says: /no controller runs/,
  },
  {
    name: 'the memory limit of the speakers is too low',
    provoke: () => changeSpeakerContainer({ resources: { limits: { memory: '16Mi' } } }),
    shows: podsShow('speaker', /OOMKilled/),
    says: /OOMKilled|memory/,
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
    name: 'only the speakers have a load balancer class',
    provoke: () => changeSpeakerContainer({ args: ['--port=9120', '--lb-class=example.com/metallb'] }),
    shows: inTurn(rolledOut, newClientFails),
    says: /class/i,
  },
  {
    name: 'with policy Local, a taint keeps the speaker from the node of the only Pod',
    async provoke(scene) {
      await kubectl('taint', 'node', 'node3', 'dedicated=ingress:NoSchedule')
      await restart('speaker', 'node3')
      const untaint = () => kubectl('taint', 'node', 'node3', 'dedicated-').then(rolledOut)
      return all(untaint, await scene.create(localApp('ingress')))
    },
    service: 'ingress',
    shows: inTurn(podIsReady, requestFails),
    says: /taint dedicated=ingress/,
  },
  {
    name: 'one speaker does not reach the API server',
    async provoke(scene) {
      const undo = await scene.filter('node3', 'output', 'ct original ip daddr 10.96.0.1 drop')
      return all(() => restart('speaker', 'node3').then(rolledOut), undo, await scene.create(localApp('unheard')))
    },
    service: 'unheard',
    shows: inTurn(podIsReady, requestFails, logShows('speaker', /list or watch failed/)),
    says: /node3.*API server/,
  },
  {
    name: 'the ServiceAccount of the speakers does not exist',
    provoke: () => changeSpeakers({ serviceAccountName: 'metallb-speaker', serviceAccount: 'metallb-speaker' }),
    shows: noPodOf('speaker'),
    advises: /serviceaccount "metallb-speaker" not found/,
  },
  {
    name: 'the speakers get an unknown flag',
    provoke: () => changeSpeakerContainer({ args: ['--port=9120', '--loglevel=debug'] }),
    shows: podsShow('speaker', /exitCode/),
    advises: /loglevel/,
  },
  {
    name: 'the Secret that the speakers mount does not exist',
    provoke: () => changeSpeakers({ volumes: [{ name: 'memberlist', secret: { secretName: 'metallb-memberlist' } }] }),
    shows: kubectlShows('-n metallb-system describe pods -l component=speaker', /FailedMount/),
    says: /metallb-memberlist/,
  },
  {
    name: 'the liveness probe of the speakers asks for the port of an old release',
    provoke: () =>
      changeSpeakerContainer({
        livenessProbe: { httpGet: { port: 7472, path: '/metrics' }, initialDelaySeconds: 1, periodSeconds: 1 },
      }),
    shows: podsShow('speaker', /CrashLoopBackOff/),
    says: /livenessProbe.*7472/,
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
