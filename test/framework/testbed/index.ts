import { whyNoLab } from '../lab/harness.ts'
import { whyNotInstalled } from '../skip.ts'
import { type LabSettings, startLabTestbed } from './lab.ts'
import type { Owners, Testbed } from './testbed.ts'

export type { Owners, Testbed }

/** The runners set this variable for the programs that they start in a cluster's network. */
const IS_KUBERNETES = process.env.TEST_CLUSTER !== undefined

/** The reason to skip tests that need a testbed, or undefined. */
export function whyNoTestbed(): string | undefined {
  return IS_KUBERNETES ? undefined : (whyNoLab() ?? whyNotInstalled('conntrack'))
}

/** Installs MetalLB on the emptied cluster of this process, or else starts a lab. */
export async function startTestbed(settings: LabSettings): Promise<Testbed> {
  if (!IS_KUBERNETES) return startLabTestbed(settings)
  const { startKubernetesTestbed } = await import('./kubernetes.ts') // its imports need the cluster
  return startKubernetesTestbed(settings)
}
