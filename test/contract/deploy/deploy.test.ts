/** Compares the images and workloads with the programs that they start. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { parseAllDocuments } from 'yaml'
import { controllerFlags } from '../../../src/apps/controller/flags.ts'
import { type FlagSpecs, parseFlags } from '../../../src/apps/flags.ts'
import { speakerFlags } from '../../../src/apps/speaker/flags.ts'
import { parseDuration } from '../../../src/core/config/index.ts'

const DAEMONS: Readonly<Record<string, FlagSpecs>> = { controller: controllerFlags, speaker: speakerFlags }

interface Probe {
  readonly httpGet: { readonly path: string; readonly port: number }
}

interface Container {
  readonly image: string
  readonly args: readonly string[]
  readonly env: readonly { readonly name: string; readonly value?: string }[]
  readonly ports: readonly { readonly name: string; readonly containerPort: number }[]
  readonly livenessProbe: Probe
  readonly readinessProbe: Probe
}

for (const [name, flags] of Object.entries(DAEMONS)) {
  const { image, args, env, ports, livenessProbe, readinessProbe } = containerOf(name)
  const values = Object.fromEntries(env.map(({ name, value = 'from the API' }) => [name, value]))
  const parsed = parseFlags(flags, args, values)

  test(`the arguments and environment variables of the ${name}'s container exist`, () => {
    assert.match(image, new RegExp(`/${name}:`))
    assert.equal(parsed.kind, 'run')
    const known = Object.values(flags).map(({ env }) => env)
    for (const variable of Object.keys(values)) assert.ok(known.includes(variable), variable)
  })

  test(`the container ports and probes of the ${name} match its flags`, () => {
    assert.ok(parsed.kind === 'run')
    const values: Readonly<Record<string, unknown>> = parsed.flags
    const { port, 'health-probe-port': probes, 'webhook-port': webhooks } = values
    const byName = Object.fromEntries(ports.map(({ name, containerPort }) => [name, containerPort]))
    assert.equal(byName.metricshttps, port)
    assert.equal(byName['webhook-server'], webhooks)
    assert.deepEqual([livenessProbe.httpGet.path, livenessProbe.httpGet.port], ['/healthz', probes])
    assert.deepEqual([readinessProbe.httpGet.path, readinessProbe.httpGet.port], ['/readyz', probes])
  })
}

test('a second controller runs, if possible on another node', () => {
  const [{ spec }] = documentsOf('controller')
  const { labels } = spec.template.metadata
  assert.equal(spec.replicas, 2)
  const { podAntiAffinity } = spec.template.spec.affinity
  // If anti-affinity were required, the second one could not be scheduled in a cluster with one node.
  assert.deepEqual(Object.keys(podAntiAffinity), ['preferredDuringSchedulingIgnoredDuringExecution'])
  const [{ podAffinityTerm }] = podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution
  assert.deepEqual(podAffinityTerm.labelSelector.matchLabels, labels)
})

test('the termination grace period is long enough to finish webhook requests', () => {
  const { terminationGracePeriodSeconds } = documentsOf('controller')[0].spec.template.spec
  const delay = parseDuration(controllerFlags['webhook-shutdown-delay'].default)!
  assert.ok(terminationGracePeriodSeconds >= 2 * Number(delay / 1_000_000_000n))
})

function documentsOf(name: string) {
  return parseAllDocuments(readFileSync(`deploy/manifests/${name}.yaml`, 'utf8')).map(document => document.toJS())
}

function containerOf(name: string): Container {
  const workloads = documentsOf(name).filter(({ spec }) => spec?.template !== undefined)
  assert.equal(workloads.length, 1)
  return workloads[0].spec.template.spec.containers[0]
}
