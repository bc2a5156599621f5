/** MetalLB itself does not work. */
import { rootCertificates } from 'node:tls'
import { podYaml } from '../framework/workloads/index.ts'
import type { Fault } from './fault.ts'
import { all, type LabScene, type Undo } from './scene.ts'
import { answers, atOnce, inTurn, kubectlShows, requestFails } from './symptoms.ts'

async function frozen(scene: LabScene, processes: readonly string[]): Promise<Undo> {
  const signal = (name: NodeJS.Signals) => {
    for (const one of processes) process.kill(scene.lab.pid(one)!, name)
  }
  signal('SIGSTOP')
  return async () => signal('SIGCONT')
}

const speakers = ({ lab }: LabScene) => lab.plan.nodes.map(({ name }) => `speaker-${name}`)

export const INSTALLATION: readonly Fault<LabScene>[] = [
  {
    name: 'the API server does not reach the webhook',
    shows: atOnce,
    provoke: scene =>
      scene.nft(
        'control',
        'ip',
        ' chain in {\n type filter hook input priority 0\n tcp dport 9443 reject with tcp reset\n }',
      ),
    phase: 'installation',
    says: /cannot reach the webhook/,
  },
  {
    // The controller would repair its own webhook configuration at once.
    name: 'a leftover webhook configuration has a stale certificate authority',
    shows: atOnce,
    provoke: scene =>
      scene.create(`apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: { name: leftover }
webhooks:
  - name: ipaddresspoolvalidationwebhook.metallb.io
    admissionReviewVersions: [v1]
    sideEffects: None
    rules: [{ apiGroups: [metallb.io], apiVersions: [v1beta1], operations: [CREATE, UPDATE],
      resources: [ipaddresspools] }]
    clientConfig:
      caBundle: ${btoa(rootCertificates[0]!)}
      service: { name: metallb-webhook-service, namespace: metallb-system,
        path: /validate-metallb-io-v1beta1-ipaddresspool }`),
    phase: 'installation',
    says: /ValidatingWebhookConfiguration leftover is left over/,
    advises: /kubectl delete validatingwebhookconfiguration leftover/,
  },
  {
    name: 'MetalLB is installed twice',
    shows: atOnce,
    provoke: scene =>
      scene.create(`apiVersion: v1
kind: Namespace
metadata: { name: old-metallb }
---
apiVersion: v1
kind: Pod
metadata: { name: speaker-x, namespace: old-metallb, labels: { app: metallb, component: speaker } }
spec: { nodeName: node1, hostNetwork: true, containers: [{ name: speaker, image: metallb }] }
---`),
    phase: 'installation',
    says: /a second time, in namespace old-metallb/,
  },
  {
    name: 'the controller is frozen',
    shows: atOnce,
    provoke: scene => frozen(scene, ['controller']),
    phase: 'installation',
    says: /controller is not working|does not answer/,
  },
  {
    name: 'a speaker has ended',
    shows: atOnce,
    provoke: async scene => {
      await scene.lab.stopSpeaker('node2')
      return () => scene.lab.restartSpeaker('node2')
    },
    status: 'warn',
    phase: 'installation',
    says: /the speaker on node2 cannot be queried/,
  },
  {
    name: 'the speaker of the owner is frozen',
    shows: atOnce,
    provoke: async scene => frozen(scene, [`speaker-${await scene.ownerOf()}`]),
    status: 'warn',
    phase: 'installation',
    says: /cannot be queried/,
  },
  {
    name: 'every speaker is frozen',
    shows: atOnce,
    provoke: async scene => frozen(scene, speakers(scene)),
    phase: 'installation',
    says: /no speaker answers/,
  },
  {
    name: 'the owner is not ready and forwards to a Pod that is gone',
    async provoke(scene) {
      const removeService = await scene.service('moved', 'moved')
      const removeOldPod = await scene.create(podYaml('old', 'moved', 'node1'))
      await answers(scene, 'moved')
      const owner = await scene.ownerOf('moved')
      const [otherNode] = await scene.othersThan(owner)
      await scene.lab.cut(owner, ['mgmt'])
      const removeNewPod = await scene.create(podYaml('new', 'moved', otherNode!))
      await scene.ready('new')
      await removeOldPod()
      return all(removeService, removeNewPod, () => scene.lab.heal())
    },
    service: 'moved',
    shows: inTurn(kubectlShows('get nodes', /NotReady|Unknown/), requestFails),
    phase: 'installation',
    says: /Node node\d is not ready/,
  },
  {
    name: 'a node is dead',
    shows: kubectlShows('get endpointslices -o json', /"ready": false/),
    provoke: async scene => {
      await scene.lab.kill('node3')
      return () => scene.lab.heal()
    },
    status: 'warn',
    phase: 'installation',
    says: /speaker on node3 is not working: Node node3 is not ready/,
  },
]
