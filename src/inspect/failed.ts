/** The command failed. The message says why. */
export class Failed extends Error {
  /** Further fields of the JSON output. */
  readonly details: object

  constructor(message: string, details: object = {}, options: ErrorOptions = {}) {
    super(message, options)
    this.details = details
  }
}

/** A test could not be made, so nothing is known of its subject. The message says why. */
export class NotTested extends Error {}
