/** The switch from each version of upstream's chart, with Helm 3 and 4 in turn. */
import { describe } from 'node:test'
import { needsUpstream, upstreamVersions } from '../../framework/upstream-files.ts'
import { switchTests, withoutPods } from '../shared/helm-switch.ts'

describe("the versions of upstream's chart", needsUpstream(), () => {
  withoutPods()
  // helm-newest.test.ts has the newest version with Helm 4.
  for (const [age, version] of upstreamVersions().toReversed().entries()) switchTests(version, age % 2 === 0 ? 3 : 4)
})
