import type { Registry } from '../../src/adapters/install/index.ts'

/** Nodes keep an image by its tag, and Kubernetes replaces no Pod whose tag stays. So a version must never change. */
export async function refuseChanges(registry: Registry, digests: ReadonlyMap<string, string>): Promise<void> {
  for (const [name, digest] of digests) {
    const present = await registry.digestOf(name)
    if (present !== undefined && present !== digest)
      throw new Error(
        `${registry.reference(name)} exists with other contents, so nothing was pushed. ` +
          'Make a new version: npm version patch',
      )
  }
}
