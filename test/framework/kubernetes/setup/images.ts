/** Builds the images of the scenarios, as archives that containerd imports. */
import { cpSync, existsSync, globSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { MEMORY_FLAGS, START_FLAGS } from '../../../../src/adapters/system/node-flags.ts'
import { PLACEHOLDER_REGISTRY } from '../../../../src/core/kubernetes/images.ts'
import { must } from '../../../../src/lab/index.ts'
import { areImagesCurrent } from '../../../../tools/image/built.ts'
import { VERSION } from '../../../../tools/manifests/version.ts'
import { IMAGES, OWN } from '../../deploy/image-root.ts'
import { CONTAINER_PACKAGES, FRR_10, FRR_K8S, FRR_K8S_RELOADER, upstreamFolder } from '../../programs.ts'
import { hasUpstreamOperator, INSTALLED_BY_OPERATOR, readUpstream, readUpstreamOperator } from '../../upstream-files.ts'
import { BUSYBOX_IMAGE } from './components.ts'
import { buildRelease, type Release, UPSTREAM_VERSIONS } from './releases.ts'

const DIR = resolve('build/cluster-images')
const SLOW = { timeoutMs: 900_000 }
const DAEMONS = ['controller', 'speaker']
/** The registry of the guides. */
export const REGISTRY = 'registry.example.com/metallb-ts'

/** A container of this image answers HTTP with the name of its node and the address of the client. */
const WEB_PAGE = `#!/bin/sh
printf 'Content-Type: text/plain\\r\\n\\r\\nnode=%s client=%s\\n' "$NODE" "$REMOTE_ADDR"
`

/** FRR's own image starts its daemons this way. */
const FRR_START = `#!/bin/bash
source /usr/lib/frr/frrcommon.sh
exec /usr/lib/frr/watchfrr $(daemon_list)
`

/** The images of this checkout and of these releases, and busybox. */
export async function metallbArchive(releases: readonly Release[] = []): Promise<string> {
  if (!areImagesCurrent([OWN])) await must([process.execPath, 'tools/image/main.ts', `--arch=${OWN}`], SLOW)
  const layout = emptyFolder('metallb')
  cpSync(IMAGES, layout, { recursive: true })
  for (const daemon of DAEMONS) {
    // `next` and `upstream` stand for another version where only the rollout matters.
    const names = [VERSION, 'next', 'upstream'].map(tag => `${PLACEHOLDER_REGISTRY}/${daemon}:${tag}`)
    await addNames(`${layout}:${daemon}`, [...names, `${REGISTRY}/${daemon}:${VERSION}`])
  }
  for (const release of releases) {
    const files = await buildRelease(release)
    if (files === undefined) continue
    const image = `${layout}:${release.commit}`
    await umoci('insert', `${layout}:speaker`, `--tag=${release.commit}`, '--opaque', files, '/metallb')
    // As in the release's own image. Commands such as /return-path look for the bundles there.
    await umoci('insert', image, join(files, dirname(release.bundle)), '/metallb/dist')
    for (const daemon of DAEMONS) {
      const entrypoint = ['node', ...START_FLAGS, ...MEMORY_FLAGS, '/metallb/dist/metallb.js', daemon]
      const name = `${PLACEHOLDER_REGISTRY}/${daemon}:${release.commit}`
      await umoci('config', image, `--tag=${name}`, ...entrypoint.map(word => `--config.entrypoint=${word}`))
      await addNames(`${layout}:${name}`, [`${REGISTRY}/${daemon}:${release.commit}`])
      // The name in the release's own chart.
      await addNames(`${layout}:${name}`, [`${PLACEHOLDER_REGISTRY}/${daemon}:${release.version}`])
    }
  }
  // containerd cannot start an image that also has a name without a registry.
  for (const name of (await must(['umoci', 'list', `--layout=${layout}`])).match(/^[^/\n]+$/gm) ?? [])
    await umoci('remove', `${layout}:${name}`)
  await addBusybox(layout)
  return await archive(layout)
}

export async function busyboxArchive(): Promise<string> {
  const layout = join(emptyFolder('busybox'), 'layout')
  await must(['umoci', 'init', `--layout=${layout}`])
  await addBusybox(layout)
  // Its web server stands in for that of the examples, which the nodes cannot pull.
  const [example] = readFileSync('examples/web/deployment.yaml', 'utf8').match(/(?<=image: )\S+/)!
  const entrypoint = ['sh', '-c', 'trap exit TERM; httpd -f -p 8080 -h /www & wait'].map(
    word => `--config.entrypoint=${word}`,
  )
  await umoci('config', `${layout}:${BUSYBOX_IMAGE}`, `--tag=docker.io/${example}`, ...entrypoint)
  return await archive(layout)
}

async function addBusybox(layout: string): Promise<void> {
  const root = busyboxRoot('busybox')
  addFile(root, 'www/cgi-bin/index.cgi', WEB_PAGE)
  addFile(root, 'www/static', 'ok') // takes less processor time
  // Without a command it is the first process of a Pod, which waits and reaps orphans.
  await addImage(layout, root, [BUSYBOX_IMAGE], ['/bin/sh', '-c', 'trap exit TERM; sleep 2147483647 & wait'])
}

/** Images of Debian's FRR and of frr-k8s, under the names in deploy/, upstream's operator and these releases of it. */
export async function frrArchive(versions: readonly string[] = []): Promise<string> {
  await setUp('install_frr_k8s')
  const layout = join(emptyFolder('frr'), 'layout')
  await must(['umoci', 'init', `--layout=${layout}`])
  await addImage(layout, await frrRoot(), namesInManifests('frrouting/frr', versions))
  const root = busyboxRoot('frr-k8s')
  const files = {
    'frr-k8s-controller': 'frr-k8s',
    metrics: 'frr-metrics',
    status: 'frr-status',
    statuscleaner: 'statuscleaner',
  }
  for (const [built, name] of Object.entries(files)) cpSync(join(FRR_K8S, built), join(root, name))
  cpSync(FRR_K8S_RELOADER, join(root, 'frr-reloader.sh'))
  await addImage(layout, root, namesInManifests('metallb/frr-k8s', versions))
  return await archive(layout)
}

/** Images of upstream's programs, under the names in its manifests. The first call compiles them, for some minutes. */
export async function upstreamArchive(versions = UPSTREAM_VERSIONS): Promise<string> {
  const layout = join(emptyFolder('upstream'), 'layout')
  await must(['umoci', 'init', `--layout=${layout}`])
  for (const version of versions) {
    await setUp(`install_upstream ${version}`)
    for (const daemon of DAEMONS) {
      const root = emptyFolder('upstream-root')
      cpSync(join(upstreamFolder(version), daemon), join(root, daemon))
      if (daemon === 'speaker') addFrrTools(root, version)
      await addImage(layout, root, [`quay.io/metallb/${daemon}:v${version}`], [`/${daemon}`])
    }
  }
  return await archive(layout)
}

/** In FRR mode, a speaker's Pod copies these from its image. Our reloader stands in for upstream's script. */
function addFrrTools(root: string, version: string): void {
  const programs = upstreamFolder(version)
  cpSync('deploy/image/frr-reloader.sh', join(root, 'frr-reloader.sh'))
  cpSync(join(programs, 'metrics'), join(root, 'frr-metrics'))
  if (existsSync(join(programs, 'cp-tool'))) cpSync(join(programs, 'cp-tool'), join(root, 'cp-tool'))
}

/** Calls a function of tools/setup.sh. Those that compile Go programs take minutes the first time. */
export async function setUp(command: string): Promise<void> {
  process.stdout.write(await must(['bash', '-c', `source tools/setup.sh; ${command}`], { timeoutMs: 3_600_000 }))
}

function namesInManifests(repository: string, versions: readonly string[]): string[] {
  const text = globSync('deploy/all-in-one/*.yaml').map(file => readFileSync(file, 'utf8'))
  if (hasUpstreamOperator) text.push(readUpstreamOperator(INSTALLED_BY_OPERATOR))
  for (const version of versions)
    text.push(readUpstream('chart-rendered.yaml', version), readUpstream('metallb-frr.yaml', version))
  return [...new Set(text.join().match(new RegExp(`(?<=image: )\\S+/${repository}:\\S+`, 'g')))]
}

function busyboxRoot(name: string): string {
  const root = emptyFolder(`${name}-root`)
  cpSync(join(CONTAINER_PACKAGES, 'bin/busybox'), join(root, 'bin/busybox'))
  for (const command of ['sh', 'cp', 'sleep', 'httpd', 'wget']) symlinkSync('busybox', join(root, 'bin', command))
  return root
}

/** The packages are only unpacked, so this adds what their installation and FRR's own image would. */
async function frrRoot(): Promise<string> {
  const root = emptyFolder('frr-root')
  await must(['cp', '--archive', `${FRR_10}/.`, root])
  cpSync(join(CONTAINER_PACKAGES, 'usr/bin/tini-static'), join(root, 'usr/sbin/tini'))
  addFile(root, 'usr/lib/frr/docker-start', FRR_START)
  addFile(root, 'etc/passwd', 'root:x:0:0::/root:/bin/sh\nfrr:x:100:101::/run/frr:/bin/false\n')
  addFile(root, 'etc/group', 'root:x:0:\nfrr:x:101:\nfrrvty:x:102:frr\n')
  for (const service of ['frr', 'other'])
    addFile(root, `etc/pam.d/${service}`, 'auth sufficient pam_permit.so\naccount sufficient pam_permit.so\n')
  rmSync(join(root, 'var/run'), { recursive: true, force: true })
  symlinkSync('/run', join(root, 'var/run'))
  return root
}

/** Moves the files of `root` into a new image. */
async function addImage(layout: string, root: string, names: readonly string[], entrypoint: readonly string[] = []) {
  const image = `${layout}:${names[0]}`
  await umoci('new', image)
  await umoci('insert', image, root, '/')
  const settings = [
    '--config.env=PATH=/usr/sbin:/usr/bin:/bin',
    ...entrypoint.map(word => `--config.entrypoint=${word}`),
  ]
  await umoci('config', image, ...settings)
  await addNames(image, names.slice(1))
  rmSync(root, { recursive: true })
}

async function addNames(image: string, names: readonly string[]): Promise<void> {
  for (const name of names) await umoci('tag', image, name)
}

function umoci(command: string, image: string, ...args: string[]): Promise<string> {
  return must(['umoci', command, `--image=${image}`, ...args], SLOW)
}

async function archive(layout: string): Promise<string> {
  await must(['tar', '-cf', `${layout}.tar`, '-C', layout, '.'])
  return `${layout}.tar`
}

function emptyFolder(name: string): string {
  const folder = join(DIR, name)
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  return folder
}

function addFile(root: string, path: string, text: string): void {
  mkdirSync(dirname(join(root, path)), { recursive: true })
  writeFileSync(join(root, path), text, { mode: 0o755 })
}
