/** Pods that do not start or do not work: those of MetalLB, and those of the Service. */
import { once } from 'node:events'
import { kubectl, node, rolledOut } from '../../cluster/cluster.ts'
import { BUSYBOX_IMAGE } from '../../cluster/setup/components.ts'
import { NEAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { service } from '../objects.ts'
import { all } from '../scene.ts'
import {
  answers,
  atOnce,
  hasAddress,
  inTurn,
  kubectlShows,
  newClientFails,
  requestFails,
  twoOwners,
} from '../symptoms.ts'
import {
  app,
  change,
  changeController,
  changeSpeakerContainer,
  changeSpeakers,
  localApp,
  logShows,
  pod,
  podIsReady,
  podShows,
  podsShow,
  restart,
  withNewSpeakers,
} from './scene.ts'

const noPodOf = (component: 'controller' | 'speaker') => podsShow(component, /"items": \[\]/)

/** Takes the port as soon as the speaker lets go of it. */
const HOLD_PORT = `const server = require('node:net').createServer(socket => socket.destroy())
server.on('error', () => setTimeout(() => server.listen(7946), 20)).listen(7946)`

export const METALLB_PODS: readonly Fault[] = [
  {
    name: 'Pod Security forbids the speakers',
    provoke: async () =>
      withNewSpeakers(
        await change('namespace/metallb-system', {
          metadata: { labels: { 'pod-security.kubernetes.io/enforce': 'baseline' } },
        }),
      ).then(undo =>
        // The DaemonSet would wait long before it tries again.
        all(async () => {
          await Promise.all([undo(), kubectl('annotate', '--overwrite', 'daemonset/speaker', `repaired=${Date.now()}`)])
        }),
      ),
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
    name: 'another program has the port of memberlist',
    async provoke(scene) {
      const remove = await scene.create(localApp('swarm'))
      await inTurn(podIsReady, answers)(scene, 'swarm')
      const holder = node('node3').start([process.execPath, '-e', HOLD_PORT])
      return all(remove, await withNewSpeakers(() => Promise.all([once(holder, 'exit'), holder.kill()]), 'node3'))
    },
    service: 'swarm',
    shows: logShows('speaker', /EADDRINUSE|in use/),
    advises: /7946/,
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
    name: 'one speaker has another memberlist key',
    provoke: async () =>
      withNewSpeakers(
        await change('secret/memberlist', { stringData: { secretkey: 'another key'.repeat(8) } }),
        'node3',
      ),
    shows: logShows('speaker', /BAD_KEY|BAD_HMAC|decrypt/),
    says: /memberlist key/,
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
    name: 'the speakers look for each other by other labels',
    provoke: () =>
      changeSpeakerContainer({ env: [{ name: 'METALLB_ML_LABELS', value: 'app=metal,component=speaker' }] }),
    shows: inTurn(rolledOut, twoOwners),
    advises: /METALLB_ML_LABELS|--ml-labels/,
  },
]

export const SERVICE_PODS: readonly Fault[] = [
  {
    name: 'the server listens on localhost',
    provoke: scene => scene.create(app('local', { command: ['httpd', '-f', '-p', '127.0.0.1:8080'] })),
    service: 'local',
    shows: inTurn(podIsReady, requestFails),
    says: /Pod local .*refused/,
    advises: /localhost/,
  },
  {
    name: 'the only Pod crashes',
    provoke: scene => scene.create(app('crashing', { command: ['sh', '-c', 'echo no database; exit 3'] })),
    service: 'crashing',
    shows: podShows(/CrashLoopBackOff|BackOff/),
    says: /crashing.*(CrashLoopBackOff|exit code 3)/,
  },
  {
    name: 'the readiness probe asks for a wrong path',
    provoke: scene =>
      scene.create(app('probed', { readinessProbe: { httpGet: { path: '/health', port: 8080 }, periodSeconds: 1 } })),
    service: 'probed',
    shows: podShows(/404/),
    says: /[Rr]eadiness probe/,
  },
  {
    name: 'no node has room for the only Pod',
    provoke: scene => scene.create(app('greedy', { resources: { requests: { cpu: '500' } } })),
    service: 'greedy',
    shows: podShows(/FailedScheduling/),
    says: /Insufficient cpu/,
  },
  {
    name: 'the image of the only Pod cannot be pulled',
    provoke: scene => scene.create(app('unpulled', { image: 'registry.example.com/shop:2' })),
    service: 'unpulled',
    shows: podShows(/ErrImagePull|ImagePullBackOff/),
    says: /ErrImagePull|ImagePullBackOff/,
  },
  {
    name: 'the selector also matches a Pod without a server',
    provoke: scene =>
      scene.create(
        pod('shop') +
          pod('shop-backup', {}, { command: ['sleep', '3600'] }, 'shop') +
          service('shop', { selector: { app: 'shop' } }),
      ),
    service: 'shop',
    shows: inTurn(scene => scene.ready('shop', 'shop-backup'), answers, requestFails),
    says: /Pod shop-backup .*refused/,
  },
  {
    name: 'with policy Local, the Pod has no default route',
    provoke: scene =>
      scene.create(
        localApp('multus', {
          command: ['sh', '-c', 'busybox ip route del default && httpd -f -p 8080 -h /www'],
          securityContext: { capabilities: { add: ['NET_ADMIN'] } },
        }),
      ),
    service: 'multus',
    client: NEAR_CLIENT,
    shows: inTurn(
      podIsReady,
      hasAddress,
      kubectlShows('get endpointslices -l kubernetes.io/service-name=multus', /10\.244/),
      requestFails,
    ),
    says: /Pod multus/,
    advises: /route/,
  },
  {
    name: 'the Pod is in another namespace than the Service',
    provoke: scene =>
      scene.create(
        pod('blog').replace('"name":"blog"', '"name":"blog","namespace":"kube-public"') +
          service('blog', { selector: { app: 'blog' } }),
      ),
    service: 'blog',
    says: /no Pod matches/,
    advises: /namespace/,
  },
  {
    name: 'the init container of the only Pod fails',
    provoke: scene =>
      scene.create(
        pod('migrating', {
          initContainers: [{ name: 'migrate', image: BUSYBOX_IMAGE, command: ['sh', '-c', 'exit 2'] }],
        }) + service('migrating', { selector: { app: 'migrating' } }),
      ),
    service: 'migrating',
    shows: podShows(/Exit Code: +2/),
    says: /container migrate .*exit code 2/,
  },
  {
    name: 'the only Pod mounts a ConfigMap that does not exist',
    provoke: scene =>
      scene.create(
        pod(
          'mounting',
          { volumes: [{ name: 'site', configMap: { name: 'site' } }] },
          { volumeMounts: [{ name: 'site', mountPath: '/site' }] },
        ) + service('mounting', { selector: { app: 'mounting' } }),
      ),
    service: 'mounting',
    shows: podShows(/FailedMount/),
    says: /configmap "site" not found/,
  },
]
