/**
 * Shows that a packaged `metallbctl install` has its chart and manifests. Helm renders the chart, and a script stands
 * in for kubectl. The scenario `release-package` has a real cluster.
 */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { PREVIOUS_RELEASE } from '../../../src/install/plan/difference/version.ts'
import type { Output } from '../../../src/lab/index.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import { HELM } from '../../framework/deploy/helm.ts'
import { parseManifests } from '../../framework/deploy/manifests.ts'

/** A dry run returns what it is given, and keeps that in the file `tried`. */
const KUBECTL = `#!/bin/bash
cd "$(dirname "$0")"
case "$*" in
  *'config view'*) cat config.json ;;
  *--dry-run=server*) tee --append tried ;;
  *'get nodes'*) cat nodes.json ;;
  *'get deployments,daemonsets'*) cat workloads.json ;;
  *' get '*) echo '{"items":[]}' ;;
  *version*) echo 1.34 ;;
  *) echo "unexpected: kubectl $*" >&2; exit 1 ;;
esac
`

const HELM_WITHOUT_CLUSTER = `#!/bin/bash
if [[ $* = *history* ]]; then echo 'release: not found' >&2; exit 1; fi
exec '${HELM}' "\${@/#--dry-run=server/--dry-run=client}"
`

const CONFIG = {
  contexts: [{ name: 'test' }],
  clusters: [{ cluster: { server: 'https://cluster.invalid' } }],
}

const NODE = {
  metadata: { name: 'node1', labels: { 'kubernetes.io/os': 'linux' } },
  status: {
    allocatable: { cpu: '2', memory: '4Gi' },
    addresses: [{ type: 'InternalIP', address: '192.0.2.1' }],
    conditions: [{ type: 'Ready', status: 'True' }],
    nodeInfo: { architecture: 'amd64', osImage: 'Debian', containerRuntimeVersion: 'containerd://2.1.4' },
  },
}

/** metallbctl status would need an API server. */
const FLAGS = ['--dry-run', '--skip-check=status']

/** Runs a command, in a folder outside the checkout. */
type Run = (argv: readonly string[]) => Promise<Output>

/** Returns all that the command has sent to the cluster for a dry run. */
async function dryRun(run: Run, command: readonly string[], workloads: readonly object[]): Promise<string> {
  const bin = mkdtempSync(join(tmpdir(), 'metallb-programs-'))
  const files = {
    kubectl: KUBECTL,
    helm: HELM_WITHOUT_CLUSTER,
    'config.json': JSON.stringify(CONFIG),
    'nodes.json': JSON.stringify({ items: [NODE] }),
    'workloads.json': JSON.stringify({ items: workloads }),
  }
  try {
    for (const [name, text] of Object.entries(files)) writeFileSync(join(bin, name), text, { mode: 0o755 })
    const { code, stdout, stderr } = await run(['sh', '-c', 'PATH=$0:$PATH exec "$@"', bin, ...command, ...FLAGS])
    assert.equal(code, 0, stdout + stderr)
    return readFileSync(join(bin, 'tried'), 'utf8')
  } finally {
    rmSync(bin, { recursive: true })
  }
}

/** `install` is the command up to its options for the cluster. Its Pods must have the images of this registry. */
export async function checkInstall(run: Run, install: readonly string[], registry: string): Promise<void> {
  const images = new Set([`${registry}/controller:${VERSION}`, `${registry}/speaker:${VERSION}`])
  const imagesIn = (tried: string) => new Set(tried.match(/(?<="image":")[^"]+(controller|speaker):[^"]+/g))

  const ofChart = await dryRun(run, [...install, '--addresses=192.0.2.10/31'], [])
  assert.match(ofChart, /"generateName":"metallb-return-path-"/)
  assert.deepEqual(imagesIn(ofChart), images)

  // An earlier run has taken over manifests.
  const former = readFileSync('deploy/all-in-one/metallb-native.yaml', 'utf8').replace(
    /placeholder\.invalid\/metallb-ts\/(\w+):\S+/g,
    `metallb.invalid/$1:${PREVIOUS_RELEASE}-deploy.abc`,
  )
  const workloads = parseManifests(former).filter(({ spec }) => spec?.template)
  for (const { metadata } of workloads)
    Object.assign(metadata.labels!, { 'app.kubernetes.io/managed-by': 'metallb-deploy' })
  const ofManifests = await dryRun(run, install, workloads)
  assert.match(ofManifests, /"name":"ipaddresspools\.metallb\.io"/)
  assert.deepEqual(imagesIn(ofManifests), images)
}
