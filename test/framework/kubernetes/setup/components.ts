/** Configures and starts the programs of Kubernetes on a node. */
import { generateKeyPairSync } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { createPki, issueUser, kubeconfig, type Pki } from '../../../../src/lab/apiserver/index.ts'
import { type NodePlan, POD_CIDR, POD_CIDR6 } from '../../../../src/lab/index.ts'
import { CONTAINER_PACKAGES, ETCD_3_5 } from '../../programs.ts'
import type { Node } from './node.ts'
import { MUTATING_POLICY_FLAGS } from './quick-probes.ts'

export type ProxyMode = 'nftables' | 'iptables'

export const BUSYBOX_IMAGE = 'docker.io/library/busybox:test'
const SERVICE_CIDRS = '10.96.0.0/16,fd00:10:96::/112'
export const API_SERVICE = '10.96.0.1'
const ETCD = 'http://127.0.0.1:2379'

/** The file in each server's folder with the API requests of MetalLB's accounts. */
export const AUDIT_LOG = 'audit.log'
const AUDIT_POLICY = {
  apiVersion: 'audit.k8s.io/v1',
  kind: 'Policy',
  omitStages: ['RequestReceived'],
  rules: [{ level: 'Metadata', userGroups: ['system:serviceaccounts:metallb-system'] }],
}

export const KUBELET_CONFIG = {
  apiVersion: 'kubelet.config.k8s.io/v1beta1',
  kind: 'KubeletConfiguration',
  containerRuntimeEndpoint: 'unix:///run/containerd/containerd.sock',
  failSwapOn: false,
  // These two let it start without CAP_SYS_RESOURCE.
  oomScoreAdj: 0,
  featureGates: { KubeletInUserNamespace: true },
  // The disk is that of the machine, however full it is.
  imageGCHighThresholdPercent: 100,
  evictionHard: { 'nodefs.available': '0%', 'nodefs.inodesFree': '0%', 'imagefs.available': '0%' },
  volumePluginDir: '/var/lib/volume-plugins',
  resolvConf: '',
  clusterDomain: 'cluster.local',
  clusterDNS: ['10.96.0.10'],
}

/** Writes a file in the node's folder and returns its path. JSON is YAML too. */
function write(node: Node, name: string, content: string | object): string {
  const file = join(node.dir, name)
  writeFileSync(file, typeof content === 'string' ? content : JSON.stringify(content, null, 2), { mode: 0o600 })
  return file
}

export class Components {
  readonly #pki: Pki
  readonly #servers: readonly NodePlan[]
  readonly #port: number
  readonly #accountKey = generateKeyPairSync('rsa', { modulusLength: 2048 }).privateKey

  /** Each of the servers runs etcd, and an API server on this port. */
  static async create(servers: readonly NodePlan[], port: number): Promise<Components> {
    const addresses = servers.map(({ address }) => address)
    return new Components(await createPki([...addresses, API_SERVICE]), servers, port)
  }

  private constructor(pki: Pki, servers: readonly NodePlan[], port: number) {
    this.#pki = pki
    this.#servers = servers
    this.#port = port
  }

  async kubeconfig(user: string, groups: readonly string[] = [], server = this.#servers[0]!): Promise<string> {
    const credentials = await issueUser(this.#pki, user, groups)
    return kubeconfig({
      url: `https://${server.address}:${this.#port}`,
      caPem: this.#pki.ca.certPem,
      user,
      credentials,
    })
  }

  /** It runs on a node, because it calls webhooks at the addresses of Services. */
  async startApiServer(
    node: Node,
    { goawayChance = 0, hasNewerEtcd = false, alwaysPulls = false, hasQuickProbes = false } = {},
  ): Promise<void> {
    const accountKey = write(node, 'accounts.key', this.#accountKey.export({ type: 'pkcs1', format: 'pem' }))
    const client = await issueUser(this.#pki, 'kube-apiserver', ['system:masters'])
    // etcd keeps its default progress interval, with which quiet watches get no bookmarks.
    const etcdFlags = {
      'data-dir': '/run/etcd',
      'listen-client-urls': ETCD,
      'advertise-client-urls': ETCD,
      ...this.#etcdPeers(node),
    }
    node.start('etcd', etcdFlags, hasNewerEtcd ? dirname(ETCD_3_5) : undefined)
    node.start('kube-apiserver', {
      'etcd-servers': ETCD,
      'advertise-address': node.plan.address,
      'secure-port': this.#port,
      'goaway-chance': goawayChance,
      'service-cluster-ip-range': SERVICE_CIDRS,
      'allow-privileged': true,
      'authorization-mode': 'Node,RBAC',
      'enable-admission-plugins': alwaysPulls ? 'NodeRestriction,AlwaysPullImages' : 'NodeRestriction',
      'audit-policy-file': write(node, 'audit-policy.json', AUDIT_POLICY),
      'audit-log-path': join(node.dir, AUDIT_LOG),
      'client-ca-file': this.#authority(node),
      'tls-cert-file': write(node, 'serving.crt', this.#pki.serving.certPem),
      'tls-private-key-file': write(node, 'serving.key', this.#pki.serving.keyPem),
      'kubelet-client-certificate': write(node, 'client.crt', client.certPem),
      'kubelet-client-key': write(node, 'client.key', client.keyPem),
      'kubelet-preferred-address-types': 'InternalIP',
      'service-account-issuer': 'https://kubernetes.default.svc.cluster.local',
      'service-account-key-file': accountKey,
      'service-account-signing-key-file': accountKey,
      ...(hasQuickProbes && MUTATING_POLICY_FLAGS),
    })
  }

  /** On the node of an API server. */
  async startControllers(node: Node): Promise<void> {
    const common = {
      'leader-elect': this.#servers.length > 1,
      'secure-port': 0,
      'kube-api-qps': 200,
      'kube-api-burst': 400,
    }
    node.start('kube-controller-manager', {
      ...common,
      kubeconfig: await this.#kubeconfigFile(node, 'system:kube-controller-manager'),
      'use-service-account-credentials': true,
      'service-account-private-key-file': join(node.dir, 'accounts.key'),
      'root-ca-file': this.#authority(node),
      'flex-volume-plugin-dir': '/var/lib/volume-plugins',
    })
    node.start('kube-scheduler', { ...common, kubeconfig: await this.#kubeconfigFile(node, 'system:kube-scheduler') })
  }

  async startKubelet(node: Node): Promise<void> {
    const { name, address, address6 } = node.plan
    const config = write(node, 'kubelet.json', {
      ...KUBELET_CONFIG,
      authentication: { x509: { clientCAFile: this.#authority(node) } },
    })
    node.start('kubelet', {
      config,
      kubeconfig: await this.#kubeconfigFile(node, `system:node:${name}`, ['system:nodes']),
      'node-ip': `${address},${address6}`,
    })
  }

  async startProxy(node: Node, mode: ProxyMode, healthAddress: string): Promise<void> {
    const config = write(node, 'kube-proxy.json', {
      apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
      kind: 'KubeProxyConfiguration',
      clientConnection: { kubeconfig: await this.#kubeconfigFile(node, 'system:kube-proxy') },
      mode,
      healthzBindAddress: `${healthAddress}:10256`,
      clusterCIDR: `${POD_CIDR},${POD_CIDR6}`,
      oomScoreAdj: 0,
      conntrack: { maxPerCore: 0 }, // the size of the table is a setting of the whole machine
    })
    node.start('kube-proxy', { config })
  }

  /** Of kube-router, only the controller for NetworkPolicies. */
  async startFirewall(node: Node): Promise<void> {
    node.start('kube-router', {
      kubeconfig: await this.#kubeconfigFile(node, 'system:kube-router', ['system:masters']),
      'run-router': false,
      'run-service-proxy': false,
      'disable-source-dest-check': false, // this would call the metadata service of AWS
      'health-port': 0,
    })
  }

  #etcdPeers({ plan }: Node): Record<string, string> {
    if (this.#servers.length === 1) return {}
    const urlOf = ({ address }: NodePlan) => `http://${address}:2380`
    return {
      name: plan.name,
      'listen-peer-urls': urlOf(plan),
      'initial-advertise-peer-urls': urlOf(plan),
      'initial-cluster': this.#servers.map(server => `${server.name}=${urlOf(server)}`).join(),
    }
  }

  #authority(node: Node): string {
    return write(node, 'ca.crt', this.#pki.ca.certPem)
  }

  async #kubeconfigFile(node: Node, user: string, groups?: readonly string[]): Promise<string> {
    const ownServer = this.#servers.find(({ name }) => name === node.plan.name)
    return write(node, `${user.split(':')[1]}.kubeconfig`, await this.kubeconfig(user, groups, ownServer))
  }
}

/** Its Pods are on the lab's bridge `cni0`. */
export function startContainerd(node: Node, mtu?: number): void {
  const ipam = {
    type: 'host-local',
    dataDir: '/run/cni-ipam',
    ranges: [[{ subnet: node.plan.podCidr }], [{ subnet: node.plan.podCidr6 }]],
    routes: [{ dst: '0.0.0.0/0' }, { dst: '::/0' }],
  }
  const plugins = [{ type: 'bridge', bridge: 'cni0', mtu, ipam }]
  write(node, 'cni/pods.conflist', { cniVersion: '0.4.0', name: 'pods', plugins })
  const config = `version = 2
disabled_plugins = ["io.containerd.internal.v1.opt", "io.containerd.snapshotter.v1.btrfs",
  "io.containerd.snapshotter.v1.devmapper"]
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "${BUSYBOX_IMAGE}"
restrict_oom_score_adj = true # for machines without CAP_SYS_RESOURCE
disable_apparmor = true
disable_hugetlb_controller = true
cni = { bin_dir = "${CONTAINER_PACKAGES}/usr/lib/cni", conf_dir = "${node.dir}/cni" }
`
  node.start('containerd', { config: write(node, 'containerd.toml', config) })
}
