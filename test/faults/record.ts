/** Stores what `diagnose` reads as a golden case. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Document, isCollection, visit } from 'yaml'
import { openInstallation } from '../../src/apps/cli/installation.ts'
import { gatherAbout } from '../../src/inspect/diagnose/index.ts'
import { answeredAmong } from '../../src/inspect/source/index.ts'
import { changesFrom, GOLDEN, recordingOf } from '../../src/testing/recordings.ts'
import type { Scene } from './scene.ts'

/** These differ from run to run, or are long, and no diagnosis reads them. */
const UNUSED = new Set(
  [
    'uid resourceVersion managedFields creationTimestamp ownerReferences generateName finalizers',
    'lastTransitionTime lastHeartbeatTime lastProbeTime startTime startedAt containerID nodeInfo',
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
  const before = base === undefined ? undefined : recordingOf(base)
  const states =
    before && topic === 'service' ? before.states : answeredAmong(await live.speakers.states(gathered.cluster.pods!))
  const text = JSON.stringify({ about: `${topic} ${subject}`.trim(), ...gathered, client, states })
  const recording = JSON.parse(text, (key, value) => (UNUSED.has(key) ? undefined : value))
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
