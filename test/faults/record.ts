/** Stores what `diagnose` reads as a golden case. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Document, isCollection, visit } from 'yaml'
import { POD_CERTIFICATE_PREFIX } from '../../src/api/index.ts'
import { thisMachine } from '../../src/apps/cli/diagnose/command.ts'
import { openInstallation } from '../../src/apps/cli/installation.ts'
import { connectAsClient, gatherAbout } from '../../src/inspect/diagnose/index.ts'
import { answeredAmong } from '../../src/inspect/source/index.ts'
import { changesFrom, GOLDEN, type Recording, recordingOf } from '../../src/testing/inspect/recordings.ts'
import type { Scene } from './scene.ts'

/** These differ from run to run, or are long, and the few cases that need one add it. */
const UNUSED = new Set(
  [
    'uid resourceVersion managedFields creationTimestamp ownerReferences generateName finalizers',
    'lastTransitionTime lastHeartbeatTime lastProbeTime startTime startedAt containerID nodeInfo images imageID',
    'kubectl.kubernetes.io/last-applied-configuration metallb.io/certificate-sha256',
  ].flatMap(line => line.split(' ')),
)

/** `words` follow `metallbctl diagnose`. Without `base` the whole cluster is stored. */
export async function record(scene: Scene, name: string, words: readonly string[], base?: string): Promise<void> {
  const flags = { kubeconfig: scene.lab.kubeconfig, 'insecure-skip-speaker-tls-verify': false }
  const live = await openInstallation(flags, undefined)
  const [topic, subject = ''] = words
  const client = words.includes('--client') ? words[words.indexOf('--client') + 1] : undefined
  const probe = { client, anyEndpoint: words.includes('--any-endpoint') }
  const gathered = await gatherAbout(live, topic === 'service' ? subject : 'default/web', 'always', probe)
  const clientConnections = await connectAsClient(thisMachine(), subject, { ...gathered, client })
  const before = base === undefined ? undefined : recordingOf(base)
  const states =
    before && topic === 'service' ? before.states : answeredAmong(await live.speakers.states(gathered.cluster.pods!))
  store(name, { about: `${topic} ${subject}`.trim(), ...gathered, client, clientConnections, states }, base)
}

/** Kubernetes gives objects other names in every run. These are named after their node or Service instead. */
function withStableNames(recording: Recording): string {
  const { pods = [], backends = [], endpointSlices, l2Statuses = [] } = recording.cluster
  const names = [
    ...[...pods, ...backends].map(({ metadata, spec }) => [metadata, spec?.nodeName] as const),
    ...endpointSlices.map(({ metadata, addressType }) => [metadata, addressType?.toLowerCase()] as const),
    ...l2Statuses.map(({ metadata, status }) => [metadata, `${status?.serviceName}-${status?.node}`] as const),
  ]
  return names.reduce(
    (text, [{ name, generateName }, suffix]) =>
      generateName && suffix ? text.replaceAll(name, generateName + suffix) : text,
    JSON.stringify(recording),
  )
}

export function store(name: string, whole: Recording, base?: string): void {
  const before = base === undefined ? undefined : recordingOf(base)
  const isUnused = (key: string) => UNUSED.has(key) || key.startsWith(POD_CERTIFICATE_PREFIX)
  const recording = JSON.parse(withStableNames(whole), (key, value) => (isUnused(key) ? undefined : value))
  const document = new Document(before ? { base, ...changesFrom(before, recording) } : recording, {
    aliasDuplicateObjects: false,
  })
  document.commentBefore = ` Recorded ${process.env.TEST_CLUSTER === undefined ? 'in the lab' : 'on a real cluster'}.`
  visit(document, (_, node) => {
    if (isCollection(node) && node !== document.contents && JSON.stringify(node).length < 90) node.flow = true
  })
  const file = `${name.toLowerCase().replace(/[^a-z0-9]+/g, '-')}.yaml`
  writeFileSync(join(GOLDEN, file), document.toString({ lineWidth: 120 }))
}
