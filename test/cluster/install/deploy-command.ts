/** Runs `npm run deploy` on a cluster whose nodes have none of our images. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import type { TestContext } from 'node:test'
import { IMPORT_IMAGE } from '../../../src/install/index.ts'
import { type Output, run } from '../../../src/lab/index.ts'
import { dir, globalObjects, NAMESPACE, shell } from '../../framework/kubernetes/cluster.ts'
import { removalScripts } from '../../framework/kubernetes/installation.ts'
import { type Machine, onAllMachines } from '../../framework/kubernetes/machine.ts'
import { BUSYBOX_IMAGE } from '../../framework/kubernetes/setup/components.ts'
import { CONTAINER_PACKAGES } from '../../framework/programs.ts'
import { until } from '../../framework/until.ts'

const DEPLOY = ['npm', 'run', '--silent', 'deploy', '--']

/** containerd looks up a name with a digest without its tag. */
const IMPORT_NAME = IMPORT_IMAGE.replace(/:[^:]+@/, '@')

export const images = (node: Machine, ...args: string[]) => node.must(['ctr', '--namespace=k8s.io', 'images', ...args])

/** A real node pulls busybox, and has ctr in its PATH. */
export async function prepareNodes(): Promise<void> {
  await onAllMachines(async node => {
    await images(node, 'tag', '--force', BUSYBOX_IMAGE, IMPORT_NAME)
    await node.must(['mount', '--bind', `${CONTAINER_PACKAGES}/usr/bin`, '/usr/local/sbin'])
  })
}

export function deploy(...args: string[]): Promise<Output> {
  return run([...DEPLOY, ...args], { timeoutMs: 900_000 })
}

export async function mustDeploy(t: TestContext, ...args: string[]): Promise<string> {
  const start = Date.now()
  const { code, stdout, stderr } = await deploy('--yes', ...args)
  assert.equal(code, 0, stdout + stderr)
  t.diagnostic(`${stdout}The command took ${Date.now() - start} ms.`)
  return stdout
}

/** The settings that Kubernetes recommends for kubectl. */
const KUBERC = `apiVersion: kubectl.config.k8s.io/v1beta1
kind: Preference
defaults:
  - { command: apply, options: [{ name: server-side, default: 'true' }] }
  - { command: delete, options: [{ name: interactive, default: 'true' }] }
`

export async function withKuberc<T>(work: () => Promise<T>): Promise<T> {
  process.env.KUBERC = join(dir, 'kuberc')
  writeFileSync(process.env.KUBERC, KUBERC)
  return work().finally(() => delete process.env.KUBERC)
}

/** The indented lines below the line that begins with this title. */
export function commandsAfter(title: string, output: string): string {
  const [, lines] = new RegExp(`^${title}.*((?:\\n .*)+)`, 'm').exec(output) ?? []
  assert.ok(lines, `no commands follow "${title}" in:\n${output}`)
  return lines
}

/** Presses Ctrl-C as soon as `list` shows an object. Returns the error output. */
export async function interruptDeploy(flags: readonly string[], list: () => Promise<string>): Promise<string> {
  const [program = '', ...args] = [...DEPLOY, ...flags, '--yes']
  const child = spawn(program, args, { detached: true, stdio: ['ignore', 'ignore', 'pipe'] })
  const message = text(child.stderr)
  await until(async () => child.exitCode !== null || (await list()) !== '', 'the moment for Ctrl-C')
  if (child.exitCode === null) process.kill(-child.pid!, 'SIGINT')
  return message
}

export async function releaseValues() {
  return JSON.parse(await shell(`helm get values metallb --namespace ${NAMESPACE} --output json`))
}

export async function removeAsGuideSays(): Promise<void> {
  await shell(removalScripts().helm)
  await until(async () => (await globalObjects()).length === 0, 'all objects of MetalLB to go')
}
