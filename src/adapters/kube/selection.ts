import { KubeError, type ListOptions } from '../../ports/index.ts'
import type { InformerOptions } from './informer-options.ts'

const HTTP_BAD_REQUEST = 400

/** The selectors of an informer's requests. */
export class Selection {
  readonly #required: ListOptions
  #optional: string | undefined

  constructor({ namespace, labelSelector, fieldSelector, optionalFieldSelector }: Omit<InformerOptions, 'project'>) {
    this.#required = { namespace, labelSelector, fieldSelector }
    this.#optional = optionalFieldSelector
  }

  get current(): ListOptions {
    const fieldSelector = [this.#required.fieldSelector, this.#optional].filter(Boolean).join()
    return { ...this.#required, fieldSelector }
  }

  /**
   * For a request that needs just any object: a server may read all of them to find one that matches. Permissions can
   * depend on namespace and name, so these stay.
   */
  get widest(): ListOptions {
    return { ...this.#required, labelSelector: undefined }
  }

  /** Drops the optional selector if the error may mean that the server does not know its field. True if it did. */
  widenAfter(error: unknown): boolean {
    if (this.#optional === undefined || !(error instanceof KubeError && error.status === HTTP_BAD_REQUEST)) return false
    this.#optional = undefined
    return true
  }
}
