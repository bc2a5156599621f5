/** Pods of the Service that do not start or do not answer. */

import { BUSYBOX_IMAGE } from '../../framework/kubernetes/setup/components.ts'
import { NEAR_CLIENT } from '../configuration.ts'
import type { Fault } from '../fault.ts'
import { document, service } from '../objects.ts'
import { answers, hasAddress, inTurn, kubectlShows, requestFails } from '../symptoms.ts'
import { app, localApp, pod, podIsReady, podShows } from './scene.ts'

export const PODS: readonly Fault[] = [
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
    says: /readinessProbe.*404/,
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
  {
    name: 'the only Pod wants a key that its Secret lacks',
    provoke: scene =>
      scene.create(
        document({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'database' }, stringData: { pass: 'x' } }) +
          app('keyless', {
            env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'database', key: 'password' } } }],
          }),
      ),
    service: 'keyless',
    shows: podShows(/CreateContainerConfigError/),
    says: /key password in Secret default\/database/,
  },
  {
    name: 'the server of an IPv6 Service listens on IPv4 only',
    provoke: scene =>
      scene.create(
        pod('four', {}, { command: ['httpd', '-f', '-p', '0.0.0.0:8080'] }) +
          service(
            'four',
            { selector: { app: 'four' }, ipFamilies: ['IPv6'] },
            { annotations: { 'metallb.io/address-pool': 'six' } },
          ),
      ),
    service: 'four',
    shows: inTurn(podIsReady, requestFails),
    advises: /IPv4 only/,
  },
]
