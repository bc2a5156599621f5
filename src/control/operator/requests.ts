import { KubeError } from '../../ports/index.ts'

/** Undefined for an object that is gone. */
export async function orUndefined<T>(request: Promise<T>): Promise<T | undefined> {
  try {
    return await request
  } catch (error) {
    if (error instanceof KubeError && error.code === 'NOT_FOUND') return undefined
    throw error
  }
}
