/** The switch from each version of upstream's chart, with Helm 3 and 4. */
import { describe } from 'node:test'
import { needsUpstream, upstreamVersions } from '../../framework/upstream-files.ts'
import { switchTests, withoutPods } from '../shared/helm-switch.ts'

describe("the versions of upstream's chart", needsUpstream(), () => {
  withoutPods()
  for (const version of upstreamVersions()) for (const major of [3, 4] as const) switchTests(version, major)
})
