/** The switch from each version of upstream's chart, with Helm 3 and 4. */
import { describe } from 'node:test'
import { switchTests, withoutPods } from './helm-switch.ts'

describe("the versions of upstream's chart", () => {
  withoutPods()
  for (const version of ['0.13.12', '0.14.9', '0.15.3', '0.16.1', '0.16.2'])
    for (const major of [3, 4] as const) switchTests(version, major)
})
