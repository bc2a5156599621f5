/**
 * From the last release to this one and back, under load. After that, speakers of both releases work together: one
 * node answers for each address, and another takes over when it is cut off.
 */

import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { emptyCluster, kubectl, reach, rolledOut } from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyOnDelete, applyRelease, imagesOf, restartSpeaker } from '../../framework/kubernetes/installation.ts'
import { LAST_RELEASE, needs } from '../../framework/kubernetes/setup/releases.ts'
import { answersAlone, Load, successorOf } from '../../framework/traffic/load.ts'

const { commit } = LAST_RELEASE

describe(`release ${commit} and this one`, needs(LAST_RELEASE), () => {
  let load: Load

  before(async () => {
    await emptyCluster()
    await applyRelease(LAST_RELEASE)
    await rolledOut()
    load = await Load.start()
  })

  test(`an upgrade from ${commit} moves no address and fails no request`, () =>
    load.isUndisturbedBy(async () => {
      await kubectl('apply', '-k', 'deploy')
      await rolledOut()
    }))

  test(`a rollback to ${commit} moves no address and fails no request`, () =>
    load.isUndisturbedBy(async () => {
      await applyRelease(LAST_RELEASE)
      await rolledOut()
    }))

  test(`the speaker of node3 is upgraded beside two of ${commit}, and no request fails`, async () => {
    await load.isUndisturbedBy(async () => {
      await applyOnDelete('kubectl kustomize deploy')
      await restartSpeaker('node3')
    })
    assert.equal((await imagesOf('speaker')).filter(image => image.endsWith(`:${commit}`)).length, 2)
  })

  for (const node of ['node3', 'node2'])
    test(`when ${node} is cut off, speakers of ${commit} and of this release agree on its successor`, async () => {
      const address = load.addressOn(node)
      await faults.inject('link-down', node)
      try {
        await answersAlone(await successorOf(node, address), address)
        await reach(address)
      } finally {
        await faults.repair('link-down', node)
      }
      await load.ownersAreTheSame()
    })
})
