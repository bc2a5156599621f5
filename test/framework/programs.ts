/** Where tools/setup.sh puts the programs that only tests need. */
import { readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'

const CACHE = join(homedir(), '.cache/metallb-tests')
/** Kubernetes, etcd and Helm from conda-forge. */
export const KUBERNETES = join(CACHE, 'kubernetes/bin')
/** The daemons of another release of Kubernetes. */
export const kubernetesDaemons = (version: string): string => join(CACHE, `kubernetes-${version}/bin`)
/** Debian 13's etcd 3.5. */
export const ETCD_3_5 = join(CACHE, 'etcd/usr/bin/etcd')
/** The Helm above is version 4. */
export const HELM_3 = join(CACHE, 'helm-3/bin/helm')
/** The files of Debian's containerd, CNI plugins, busybox and tini. */
export const CONTAINER_PACKAGES = join(CACHE, 'containers')
/** The files of Debian 13's FRR, with all that it needs. */
export const FRR_10 = join(CACHE, 'frr-10')
/** The files of Debian 13's BIRD, with all that it needs. */
export const BIRD_2_17 = join(CACHE, 'bird-2.17')
/** The files of Debian 13's nft, with all that it needs. */
export const NFT_1_1 = join(CACHE, 'nft-1.1')
/** The files of the kernel that `npm run test:kernel` boots. */
export const KERNEL = join(CACHE, 'kernel')
/** The files of a kernel for a lab's node in QEMU. */
export const nodeKernel = (suite: string, flavour: string): string => join(CACHE, `kernel-${suite}-${flavour}`)
/** The files of Debian 13's programs for such a node, with all that they need. */
export const nodePrograms = (architecture: string): string => join(CACHE, `node-programs-${architecture}`)
/** The programs of frr-k8s. */
export const FRR_K8S = join(CACHE, 'frr-k8s-optimised')
/** The script that stands in for the reloader of frr-k8s. */
export const FRR_K8S_RELOADER = join(import.meta.dirname, 'routers/frr-k8s-reloader.sh')
/** The programs of a release of upstream: `speaker`, `controller`, `metrics` for FRR, and since 0.14 `cp-tool`. */
export const upstreamFolder = (version: string): string => join(CACHE, `upstream-${version}`)
/** Traefik from conda-forge. */
export const TRAEFIK = join(CACHE, 'traefik/bin/traefik')
/** The folder of kube-router. */
const KUBE_ROUTER = join(CACHE, 'kube-router')
/** cosign and actionlint from conda-forge. */
export const RELEASE_TOOLS = join(CACHE, 'release/bin')
/** Debian's registry for images. */
export const DOCKER_REGISTRY = join(CACHE, 'registry/usr/bin/docker-registry')
/** Debian's router advertisement daemon. */
export const RADVD = join(CACHE, 'radvd/usr/sbin/radvd')
/** Debian's Kea, a DHCP server. */
export const KEA = join(CACHE, 'kea/usr/sbin/kea-dhcp4')
/** The files of Debian's firewalld and ufw. */
export const FIREWALLS = join(CACHE, 'firewalls')

const { engines } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
/** The oldest Node.js that the npm package allows. */
export const OLDEST_NODE = join(CACHE, `node-${engines.node.match(/[\d.]+/)[0]}/node_modules/node/bin/node`)

export const PATH = [
  KUBERNETES,
  KUBE_ROUTER,
  join(CONTAINER_PACKAGES, 'usr/bin'),
  process.env.PATH,
  '/usr/sbin',
  '/sbin',
].join(':')
