/** The switch from the chart of upstream's newest release. helm-versions.test.ts has the earlier ones. */
import { describe } from 'node:test'
import { needsUpstream, newestUpstream } from '../../framework/upstream-files.ts'
import { switchTests, withoutPods } from '../shared/helm-switch.ts'

describe("the switch from upstream's newest chart", needsUpstream(), () => {
  withoutPods()
  switchTests(newestUpstream(), 4)
})
