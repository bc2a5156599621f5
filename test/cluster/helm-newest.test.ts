/** The switch from the chart of upstream's newest release. helm-versions.test.ts has the earlier ones. */
import { describe } from 'node:test'
import { canTestUpstream, newestUpstream } from '../upstream.ts'
import { switchTests, withoutPods } from './helm-switch.ts'

if (canTestUpstream("the switch from upstream's newest chart"))
  describe("upstream's newest chart", () => {
    withoutPods()
    switchTests(newestUpstream(), 4)
  })
